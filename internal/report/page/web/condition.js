// The condition of a node at the cursor: its role, its troubles and its sketch.

import { activityOf } from './activity.js'
import { time } from './format.js'
import { countWhile } from './run.js'
import { answer } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Part} Part
 * @typedef {import('./run.js').Cursor} Cursor
 *
 * @typedef {object} Condition
 * @property {string} role
 * @property {boolean} leads whether the role is one that stands out, such as leader or a new version
 * @property {'' | 'down' | 'paused' | 'cut off'} trouble
 * @property {string} past its last trouble that is over
 * @property {boolean} wrong whether the violation shows here
 * @property {string} bug when the injected bug has last acted here, '' if it has not
 * @property {Part[]} parts
 * @property {boolean[]} changed for each part, whether the last event of the node has changed it
 */

const FIRST_VERSION = 'version 0'
const troubles = /** @type {const} */ ([['down', 'down'], ['pause', 'paused'], ['isolated', 'cut off']])

/**
 * @param {Run} run
 * @param {number} node
 * @param {Cursor} cursor
 * @returns {Condition}
 */
export function conditionOf(run, node, cursor) {
  const rank = run.rank(cursor), chosen = run.event(cursor.event)
  const spans = [...run.spansOf[node], ...run.isolations.filter(s => s.node === node)]
    .filter(s => run.hasPassed(cursor, s.began, s.first))
  const isOver = (/** @type {import('./run.js').Span} */ s) => run.hasPassed(cursor, s.ended, s.last)
  const now = (/** @type {string} */ kind) => spans.find(s => s.kind === kind && !isOver(s))
  const trouble = troubles.find(([kind]) => now(kind))?.[1] ?? ''
  const last = spans.filter(s => s.kind !== 'role' && isOver(s)).sort((a, b) => a.ended - b.ended).at(-1)
  const restart = run.data.listed && run.lineOf.get(last?.last ?? 0)?.step
  const past = !last ? '' : last.kind === 'down' ? `restarted ${restart ? `in step ${restart}` : `at ${time(last.ended)}`}` :
    `was ${troubles.find(([kind]) => kind === last.kind)?.[1]} until ${time(last.ended)}`

  const frames = run.framesOf[node], passed = countWhile(frames, f => f.rank <= rank), frame = frames[passed - 1]
  let parts = frame?.values.map(i => run.data.parts[i]) ?? []
  // A violation that belongs to no node shows at the one whose handler was running.
  const place = chosen && (chosen.node || run.event(chosen.cause)?.node)
  let wrong = place === node && run.isWrong(chosen.id)
  if (run.nodes[node - 1].client) {
    // A step may end one operation and begin the next. Then the answer is shown first.
    const shownFrom = (/** @type {number} */ call) =>
      (run.event(run.event(call).cause)?.kind === 'deliver' ? run.ranks[call] : run.shownFrom(call))
    const calls = run.callsOf[node], o = calls[countWhile(calls, c => shownFrom(c.call) <= rank) - 1]
    const returned = !!o?.return && run.shownFrom(o.return) <= rank
    if (o) parts = [{ kind: 'text', text: returned ? answer(o).replace(' -> ', ' → ') : `${o.text}: waits` }]
    const waiting = calls.filter(c => run.ranks[c.call] <= rank && !(c.return && run.ranks[c.return] <= rank)).length
    if (waiting > 1 && !(returned && o.wrong)) parts = [{ kind: 'text', text: `${waiting} operations wait` }]
    wrong ||= returned && o.wrong
  }
  const hasSketch = parts.length > 0
  if (!hasSketch) parts = activityOf(run, node, rank)

  const role = now('role')?.text
  const version = run.nodes[node - 1].client ? '' : versionOf(run, node, rank)
  const shown = parts.filter(p => p.kind !== 'role'), handlers = run.handlersOf[node]
  const handler = handlers[countWhile(handlers, e => run.ranks[e.id] <= rank) - 1]
  const isLatest = hasSketch && passed > 1 && handler && frame.rank >= run.ranks[handler.id] &&
    !run.nodes[node - 1].client
  const before = isLatest ? frames[passed - 2].values.map(i => run.data.parts[i]) : shown
  const bug = run.marked.filter(l => l.mark === 'bug' && run.hasPassed(cursor, l.at, l.event) &&
    run.event(l.event ?? 0)?.node === node).at(-1)
  return {
    role: role ?? (trouble === 'down' ? '' : parts.find(p => p.kind === 'role')?.text ?? version),
    leads: !!role || (!!version && version !== FIRST_VERSION && trouble !== 'down'),
    trouble, past, wrong, bug: !bug ? '' : bug.step ? `bug in step ${bug.step}` : `bug at ${time(bug.at)}`,
    parts: shown, changed: shown.map(p => !before.includes(p)),
  }
}

/**
 * The version with which a program has started, if any program of the run changes its version.
 * @param {Run} run
 * @param {number} node
 * @param {number} rank
 */
function versionOf(run, node, rank) {
  if (!run.versioned) return ''
  let next = FIRST_VERSION, running = next
  for (const e of run.livesOf[node]) {
    if (run.ranks[e.id] > rank) break
    if (e.kind === 'boot') running = next
    else if (e.kind === 'fault') next = e.detail.replace('gets ', '')
  }
  return running
}

/**
 * The line that the server's method Status has returned last.
 * @param {Run} run
 * @param {number} node
 * @param {Cursor} cursor
 */
export function statusOf(run, node, cursor) {
  const all = run.statusesOf[node], rank = run.rank(cursor), status = all[countWhile(all, s => s.rank <= rank) - 1]
  return status ? run.data.texts[status.values[0]] : ''
}
