// Measures the cards of a run's nodes. Each is as large as it ever has to be, so that nothing moves while the run plays.
// The numbers are those of cluster.css.

import { activityOf } from './activity.js'
import { widthOf, wrap } from './shapes.js'
import { answer } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Part} Part
 * @typedef {import('./layout.js').Group} Group
 * @typedef {{name: string, roles: string[], states: Part[][]}} Content all that a card shows at some time
 */

export const PADDING = 18 // on both sides together
const SIZE = 12, LINE = 17, FRAME = 13, SPACE = 8, MOST_LINES = 14

/**
 * Evenly spaced elements with the last one, so that a long run takes no longer to measure than a short one.
 * @template T
 * @param {T[]} all
 */
function sample(all) {
  const step = Math.ceil(all.length / 150)
  return all.filter((_, i) => (all.length - 1 - i) % step === 0)
}

/**
 * @param {Run} run
 * @param {{id: number, name: string, client: boolean}} node
 * @returns {Content}
 */
function contentOf(run, { id, name, client }) {
  const activities = () => {
    const events = [...sample(run.notesOf[id]), ...sample(run.trafficOf[id])].map(e => e.id)
    const crashes = sample(run.data.damages ?? []).map(d => d.event)
    return [...events, ...crashes].map(event => activityOf(run, id, run.ranks[event]))
  }
  if (client) {
    // In the playground, a client has an offer in place of a role. Its icon takes room too.
    const texts = sample(run.callsOf[id]).flatMap(o => [answer(o), `${o.text}: waits`])
    return { name, roles: ['__ Send…'], states: texts.length ? texts.map(text => [{ kind: 'text', text }]) : activities() }
  }
  const frames = sample(run.framesOf[id]).map(f => f.values.map(i => run.data.parts[i]))
  const output = frames.length && frames.every(parts => parts.length) ? [] : activities()
  const roles = [...run.spansOf[id], ...frames.flat()].filter(p => p.kind === 'role').map(p => p.text)
  return {
    name, roles: [...new Set(run.versioned ? [...roles, 'version 10'] : roles)],
    states: [...frames.map(parts => parts.filter(p => p.kind !== 'role')), ...output],
  }
}

/** @param {Part} part */
const cellWidths = ({ cells = [] }) => cells.map(c => Math.max(16, widthOf(c.t ?? '', 11, 650) + 8) + 2)

/**
 * The width of a part on one line.
 * @param {Part} part
 */
function widthOfPart(part) {
  const label = widthOf(part.text.slice(0, 80), SIZE) + SPACE
  switch (part.kind) {
    case 'field': return label + widthOf(part.content ?? '', SIZE, 600)
    case 'row': return cellWidths(part).reduce((sum, width) => sum + width, label)
    case 'log': case 'gauge': return label + 110
    case 'file': return Math.max(label, widthOf(part.damage?.text ?? '', SIZE))
    default: return label
  }
}

/**
 * @param {Part} part
 * @param {number} room
 */
function linesOfPart(part, room) {
  if (part.damage) return 1 + wrap(part.text, room, SIZE, 600).length + wrap(part.damage.text, room, SIZE).length
  if (part.kind === 'log' || part.kind === 'gauge' || widthOfPart(part) <= room) return 1
  if (part.kind === 'output') return 3 // the rest of a program's line is left out
  if (part.kind === 'text') return wrap(part.text, room, SIZE, 600).length
  // What does not fit beside its label goes below it.
  if (part.kind === 'field') return 1 + wrap(part.content ?? '', room, SIZE, 600).length
  let lines = 1, used = widthOf(part.text, SIZE) + SPACE
  for (const width of cellWidths(part)) {
    used += width
    if (used <= room) continue
    lines++
    used = width
  }
  return lines
}

/** @type {(content: Content, role: string) => number} */
const widthOfHead = ({ name }, role) => widthOf(name, 13, 650) + SPACE + widthOf(role, SIZE, 650)

/**
 * @param {Content} content
 * @param {number} room
 */
function heightOf(content, room) {
  const name = wrap(content.name, room, 13, 650).length
  const role = content.roles.map(r => (widthOfHead(content, r) > room ? wrap(r, room, SIZE, 650).length : 0))
  const states = content.states.map(parts => parts.reduce((sum, p) => sum + linesOfPart(p, room), 0))
  return FRAME + LINE * (name + Math.max(0, ...role) + Math.min(MOST_LINES, Math.max(1, ...states)))
}

/**
 * @param {Run} run
 * @param {{id: number, name: string, client: boolean}[]} nodes
 * @returns {Group}
 */
export function measure(run, nodes) {
  const contents = nodes.map(node => contentOf(run, node))
  const widths = contents.map(c =>
    Math.max(...['', ...c.roles].map(role => widthOfHead(c, role)), ...c.states.flat().map(widthOfPart)))
  /** @type {Map<number, number[]>} */
  const known = new Map()
  const heights = (/** @type {number} */ width) => {
    const all = known.get(width) ?? contents.map(c => heightOf(c, width - PADDING - 1))
    known.set(width, all)
    return all
  }
  return { count: nodes.length, width: Math.ceil(Math.max(125, ...widths)) + PADDING + 2, heights }
}
