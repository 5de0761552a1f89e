// What the card of a node shows if its state can't be read, as that of a program: its messages, output and damaged files.

import { count } from './format.js'
import { countWhile } from './run.js'
import { isLost, isRequest, message, undated } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').RunEvent} RunEvent
 * @typedef {import('./run.js').Part} Part
 */

const MOST_FILES = 2, MOST_MESSAGES = 3, MOST_PEERS = 4, SEARCHED = 60, LONGEST = 40

/**
 * @param {Run} run
 * @param {number} node
 * @param {number} rank
 * @returns {Part[]} at least one
 */
export function activityOf(run, node, rank) {
  const files = damagedFiles(run, node, rank), more = files.length - MOST_FILES
  const isCrowded = run.nodes[node - 1].client || files.length > 0
  const parts = [
    ...lastMessages(run, node, rank, isCrowded ? 1 : MOST_MESSAGES), ...files.slice(0, MOST_FILES),
    ...(more > 0 ? [{ kind: 'text', text: `and ${count(more, 'more file')}` }] : []), ...lastOutput(run, node, rank),
  ]
  return parts.length ? parts : [{ kind: 'text', text: 'idle so far' }]
}

/**
 * The files of the last crash that has damaged any.
 * @param {Run} run
 * @param {number} node
 * @param {number} rank
 * @returns {Part[]}
 */
export function damagedFiles(run, node, rank) {
  const past = (run.data.damages ?? []).filter(d => run.event(d.event).node === node && run.ranks[d.event] <= rank)
  return past.filter(d => d.event === past.at(-1)?.event).map(damage => ({ kind: 'file', text: damage.file, damage }))
}

/**
 * The last message of each type and direction, so that heartbeats don't crowd out the others.
 * @param {Run} run
 * @param {number} node
 * @param {number} rank
 * @param {number} most
 * @returns {Part[]}
 */
function lastMessages(run, node, rank, most) {
  const all = run.trafficOf[node], end = countWhile(all, e => run.shownFrom(e.id) <= rank)
  const recent = all.slice(Math.max(0, end - SEARCHED), end)
  const sends = (/** @type {RunEvent} */ e) => e.kind === 'send' || (isRequest(e) && e.node === node)
  const latest = new Set(new Map(recent.map(e => [`${sends(e)} ${e.kind} ${e.name}`, e])).values())
  return recent.filter(e => latest.has(e)).slice(-most).map(e => {
    const content = textOf(run, e)
    if (e.kind === 'drop') return { kind: 'field', text: `missed from ${run.name(e.peer)}`, content }
    const copies = recent.filter(o => o.kind === 'send' && o.at === e.at && textOf(run, o) === content)
    const peers = (e.kind === 'send' ? copies : [e])
      .map(o => run.name(o.node === node ? o.peer : o.node) + (run.lost.has(o.id) || isLost(o) ? ' (lost)' : ''))
    const whom = peers.length > MOST_PEERS ? count(peers.length, 'node') : peers.join(', ')
    return { kind: 'field', text: `${sends(e) ? 'to' : 'from'} ${whom}`, content }
  })
}

/**
 * A message for a card. A long one has only its type, or the method and the path.
 * @param {Run} run
 * @param {RunEvent} e
 */
function textOf(run, e) {
  if (isRequest(e)) return e.detail.length > LONGEST ? e.detail.split(' ', 2).join(' ').slice(0, 2 * LONGEST) : e.detail
  const [type, content] = message(e.kind === 'send' ? e : run.event(e.cause) ?? e)
  return content && content.length <= LONGEST ? `${type} ${content}` : type
}

/**
 * @param {Run} run
 * @param {number} node
 * @param {number} rank
 * @returns {Part[]}
 */
function lastOutput(run, node, rank) {
  const notes = run.notesOf[node], end = countWhile(notes, e => run.ranks[e.id] <= rank)
  const note = notes.slice(Math.max(0, end - 2), end).filter(e => e.detail !== 'the program has ended').at(-1)
  return note ? [{ kind: 'output', text: undated(note.detail) }] : []
}
