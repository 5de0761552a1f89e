// What can be done at the cursor: requests, waiting, and the menus of servers, links and messages.

import { fill, html } from '../../../report/page/web/dom.js'
import { time } from '../../../report/page/web/format.js'
import { button } from './controls.js'
import { newMenu } from './menu.js'
import { duration } from './simulator.js'

/**
 * @typedef {import('./bench.js').Bench} Bench
 * @typedef {import('./menu.js').Item} Item
 * @typedef {import('./menu.js').Open} Open
 */

/**
 * The first of A to Z, AA and so on that no request of an experiment writes.
 * @param {import('./simulator.js').Experiment} experiment
 */
function freshValue({ script, actions = [] }) {
  const used = new Set([...script?.requests ?? [], ...actions].map(a => a.value))
  /** @type {(n: number) => string} */
  const name = n => (n < 26 ? '' : name(Math.floor(n / 26) - 1)) + String.fromCharCode(65 + n % 26)
  let n = 0
  while (used.has(name(n))) n++
  return name(n)
}

/**
 * Offers the operations of a client, and then the servers that it may try first.
 * @param {Bench} bench
 * @param {Open} open
 * @param {Element} anchor
 * @param {number} node
 */
function openRequests(bench, open, anchor, node) {
  if (!bench.now) return
  const { run, stage: { menu } } = bench.now, client = (menu.clients?.indexOf(node) ?? -1) + 1
  const name = (/** @type {number} */ id) => bench.viewer.run.name(id)
  const operations = client ? menu.operations ?? [] : []
  open(anchor, `${name(node)} sends`, operations.map(operation => {
    const value = operation.writes ? freshValue(run) : undefined
    const send = (/** @type {number} */ server) =>
      bench.act({ do: 'request', client, operation: operation.name, node: server, value })
    /** @type {(server: number) => Item} */
    const at = server => [`at ${server}`, server ? `at ${name(server)}` : 'at any server', () => send(server)]
    const choose = () => open(anchor, `${name(node)}: ${operation.name}`, [...menu.servers ?? [], 0].map(at))
    return [operation.name, operation.name, menu.servers?.length ? choose : () => send(0)]
  }))
}

/** @param {Bench} bench */
export function mountMoves(bench) {
  const { viewer } = bench, [menu, open] = newMenu(bench)
  const name = (/** @type {number} */ node) => viewer.run.name(node)

  /** @type {(begin: string[], end: string[], node: number, peer?: number) => Item} */
  const toggle = (begin, end, node, peer = 0) => {
    const [verb, text] = isHeld(begin[0], node, peer) ? end : begin
    return [verb, text, () => bench.act({ do: verb, node, peer })]
  }
  const isHeld = (/** @type {string} */ verb, /** @type {number} */ node, peer = 0) => bench.now?.stage.holds.some(h =>
    h.do === verb && h.node === node && h.peer === peer && h.from < bench.time && bench.time < h.until)

  viewer.on('node', ({ node, element }) => {
    if (viewer.run.nodes[node - 1].client) return openRequests(bench, open, element, node)
    open(element, name(node), [
      toggle(['crash', 'Crash'], ['restart', 'Restart'], node),
      toggle(['pause', 'Pause'], ['resume', 'Resume'], node),
      toggle(['isolate', 'Isolate from the other servers'], ['reconnect', 'Reconnect'], node),
    ])
  })

  viewer.on('link', ({ from, to, element }) => {
    const isolated = [from, to].filter(node => isHeld('isolate', node))
    open(element, `Link between ${name(from)} and ${name(to)}`,
      [from, to].some(node => viewer.run.nodes[node - 1].client) ? [] : [
        toggle(['cut', 'Cut'], ['heal', 'Heal'], Math.min(from, to), Math.max(from, to)),
        ...isolated.map(node => toggle(['isolate', ''], ['reconnect', `Reconnect ${name(node)}`], node)),
      ])
  })

  // The picture also shows, for a moment, messages that were lost as they were sent.
  const flying = () => viewer.run.inFlight(viewer.cursor).filter(m =>
    m.from !== m.to && (!m.end || viewer.run.event(m.end).at >= bench.time))
  const label = (/** @type {{name: string, from: number, to: number}} */ m) =>
    `${m.name} from ${name(m.from)} to ${name(m.to)}`
  const openMessage = (/** @type {Element} */ anchor, /** @type {number} */ id) => {
    const { name: message, node, peer, at, detail } = viewer.run.event(id)
    const skip = flying().filter(m => m.name === message && m.from === node && m.to === peer && m.sent === at)
      .findIndex(m => m.send === id)
    const items = [['deliver', 'Deliver next'], ['delay', 'Delay by 200 ms'], ['drop', 'Drop']]
    open(anchor, label({ name: message, from: node, to: peer }) + (detail ? `: ${detail}` : ''), skip < 0 ? [] :
      items.map(([verb, text]) =>
        [verb, text, () => bench.act({ do: verb, node, peer, message, sent: duration(at), skip })]))
  }
  viewer.on('message', ({ send, element }) => openMessage(element, send))
  const messages = button('messages', '', () => open(messages, 'Messages in flight', flying().map(m =>
    ['choose', `${label(m)}, sent at ${time(m.sent)}`, () => openMessage(messages, m.send)])), 'quiet')

  const nextAnswer = () => viewer.run.data.operations
    .filter(o => o.return && viewer.run.event(o.call).at <= bench.time && viewer.run.event(o.return).at >= bench.time)
    .at(-1)?.return
  const answer = button('answer', 'for the answer', () => viewer.select(nextAnswer() ?? 0))
  const waits = [10, 100].map(ms => button(`wait${ms}`, `${ms} ms`, () => viewer.seek(viewer.cursor.at + ms * 1e6)))
  const wait = html('div', { class: 'wait', role: 'group', 'aria-label': 'Wait', 'data-repeats': true },
    html('span', { class: 'muted' }, 'Wait'), waits, answer, messages)
  fill(viewer.slots.tools, wait, menu)

  const follow = () => {
    answer.disabled = !nextAnswer()
    messages.textContent = `${flying().length} in flight`
  }
  viewer.on('cursor', follow)
  bench.listeners.push(() => {
    wait.hidden = Boolean(bench.now?.failed)
    wait.closest('.picture')?.classList.toggle('takes-requests', Boolean(bench.now?.stage.menu.operations?.length))
    follow()
  })
}
