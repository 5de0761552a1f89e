// Draws what is between the nodes of the picture: links, and messages on their way.

import { svg } from './dom.js'
import { time } from './format.js'
import { Labels } from './labels.js'
import { arrowhead, cross } from './shapes.js'
import { isLost, isRequest, kindOf, message } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 * @typedef {import('./layout.js').Box} Box
 * @typedef {import('./layout.js').Point} Point
 * @typedef {import('./routes.js').Route} Route
 * @typedef {import('./viewer.js').Emit} Emit
 *
 * @typedef {object} Scene
 * @property {Run} run
 * @property {Map<number, Box>} boxes
 * @property {(from: number, to: number) => Route | undefined} route
 * @property {boolean} dots
 * @property {Point} size
 * @property {Emit} [emit] links and messages can be pressed if there is one
 */

const MOST_MESSAGES = 150, FEW_MESSAGES = 20, MOST_LABELS = 4, MOST_LOSSES = 3

/**
 * The attributes that make a shape a button.
 * @param {string} key by which it keeps the focus when it is drawn again
 * @param {string} name
 * @param {(element: Element) => void} press
 * @returns {import('./dom.js').Attributes}
 */
function pressable(key, name, press) {
  return {
    role: 'button', tabindex: 0, 'aria-label': name, 'data-key': key,
    onclick: event => press(event.currentTarget),
    onkeydown: event => {
      if (event.key !== 'Enter' && event.key !== ' ') return
      event.preventDefault()
      press(event.currentTarget)
    },
  }
}

/** @type {(route: Route, share: number) => string} */
const headAt = (route, share) => arrowhead(route.at(share - 1 / route.length), route.at(share))

/**
 * Whether the picture has a link. Only those that are used say something, but one between peers may be cut in advance.
 * @param {Scene} scene
 * @param {number} from
 * @param {number} to
 */
function hasLink({ run, dots, emit }, from, to) {
  const a = run.nodes[from - 1], b = run.nodes[to - 1]
  const arePeers = !a.client && !b.client && kindOf(a.name) === kindOf(b.name)
  return run.links.has(`${from}-${to}`) || Boolean(emit && arePeers && !dots)
}

/**
 * @param {Scene} scene
 * @param {number} at
 */
export function drawLinks(scene, at) {
  const { run, boxes, route, dots, emit } = scene, links = []
  // A failure often shows after its fault has ended, so its picture keeps a trace of that.
  const isCut = run.cutAt(at), wasCut = run.cutUntil(run.data.violation ? at : -1)
  const few = run.links.size <= boxes.size // then those of clients are drawn too
  for (const from of boxes.keys()) {
    for (const to of boxes.keys()) {
      if (from >= to || !hasLink(scene, from, to)) continue
      const there = isCut(from, to), back = isCut(to, from), past = wasCut(from, to) || wasCut(to, from)
      const amongServers = !run.nodes[from - 1].client && !run.nodes[to - 1].client
      const ends = there || !back ? [from, to] : [to, from], way = route(ends[0], ends[1])
      if (!way || !(there || back || amongServers || few)) continue
      const state = there && back ? 'cut' : there || back ? 'oneway' : past ? 'was-cut' : ''
      const [sender, receiver] = ends.map(n => run.name(n))
      const name = state === 'oneway' ? `link from ${sender} to ${receiver}, cut in this direction` :
        `link between ${sender} and ${receiver}${state && (state === 'cut' ? ', cut' : ', cut earlier')}`
      const tip = Math.max(0.1, 0.5 - 8 / way.length)
      links.push(svg('g', {
        class: `link ${state}`,
        ...(emit && pressable(`${from}-${to}`, name, element => emit('link', { from, to, element }))),
      },
      svg('title', {}, name),
      emit && svg('path', { class: 'grip', d: way.path() }),
      svg('path', { class: 'wire', d: way.path() }),
      state === 'oneway' && svg('path', { class: 'mark', d: way.path(tip) + headAt(way, tip) }),
      (there || back) && !dots && svg('path', { class: 'mark', d: cross(way.at(0.5)) })))
    }
  }
  return links
}

/**
 * Draws the messages at the cursor. The most important ones choose the places of their labels first.
 * @param {Scene} scene
 * @param {Cursor} cursor
 * @param {Box[]} tags on the edges of cards
 */
export function drawTraffic(scene, cursor, tags) {
  const flying = placeMessages(scene, cursor), dots = flying.map(({ point }) => ({ ...point, width: 12, height: 12 }))
  const labels = new Labels([...scene.boxes.values(), ...tags, ...dots], scene.size)
  const chosen = drawChosen(scene, cursor, labels), losses = drawLosses(scene, cursor, labels)
  const haveLabels = flying.length <= MOST_LABELS && !cursor.event
  return [...flying.flatMap(m => drawMessage(scene, m, haveLabels ? labels : undefined)), ...losses, chosen]
}

/**
 * The event of the message that the chosen event sends, receives or is caused by.
 * @param {Run} run
 * @param {Cursor} cursor
 */
function chosenMessage(run, cursor) {
  const carries = (/** @type {{kind: string} | undefined} */ e) => ['send', 'deliver', 'drop'].includes(e?.kind ?? '')
  const e = run.event(cursor.event)
  if (!e || carries(e) || isRequest(e) || (e.kind === 'note' && e.peer)) return e
  const cause = run.event(e.cause)
  return carries(cause) && cause.at === cursor.at ? cause : undefined
}

/**
 * That message as an arrow.
 * @param {Scene} scene
 * @param {Cursor} cursor
 * @param {Labels} labels
 */
function drawChosen({ run, route }, cursor, labels) {
  const e = chosenMessage(run, cursor)
  if (!e) return undefined
  const sends = e.kind === 'send' || isRequest(e)
  const way = sends ? route(e.node, e.peer) : route(e.peer, e.node)
  if (!way) return undefined
  const lost = isLost(e), [name, content] = e.kind === 'note' ? ['SQL', ''] : message(sends ? e : run.event(e.cause) ?? e)
  const tone = run.isWrong(cursor.event) ? 'wrong' : lost ? 'lost' : run.markOf(cursor.event)
  return svg('g', { class: `chosen ${tone}`, 'aria-hidden': 'true' },
    svg('path', { d: lost ? way.path(0.8) + cross(way.at(0.8)) : way.path() + headAt(way, 1) }),
    labels.draw(way, name, content))
}

/**
 * The latest lost messages that a failure's story tells of, unless a cut link or a crash shows why they were lost.
 * A loss is not drawn while another message takes the same link, which its cross would seem to strike.
 * @param {Scene} scene
 * @param {Cursor} cursor
 * @param {Labels} labels
 */
function drawLosses({ run, route }, cursor, labels) {
  const chosen = chosenMessage(run, cursor)
  const current = [...run.inFlight(cursor).filter(m => !m.lost), ...(chosen ? [{ from: chosen.node, to: chosen.peer }] : [])]
  /** @type {(loss: import('./run.js').RunEvent) => boolean} */
  const isTaken = loss => current.some(m => [loss.node, loss.peer].includes(m.from) && [loss.node, loss.peer].includes(m.to))
  const past = run.losses.filter(e => run.hasPassed(cursor, e.at, e.cause) && e.id !== cursor.event && !isTaken(e))
  const latest = [...new Map(past.map(e => [[e.peer, e.node].sort().join(), e])).values()].slice(-MOST_LOSSES)
  return latest.map(e => {
    const way = route(e.peer, e.node), step = run.lineOf.get(e.id)?.step
    return way && svg('g', { class: 'chosen lost earlier', 'aria-hidden': 'true' },
      svg('path', { d: way.path(0.7) }), svg('path', { class: 'end', d: cross(way.at(0.7)) }),
      labels.draw(way, `${message(run.event(e.cause))[0]} lost`, step ? `in step ${step}` : `at ${time(e.at)}`))
  })
}

/**
 * The messages in flight, each with how far it has come on its route.
 * @param {Scene} scene
 * @param {Cursor} cursor
 */
function placeMessages({ run, route }, cursor) {
  /** @type {Point[]} */
  const taken = []
  const flying = run.inFlight(cursor).filter(m => m.from !== m.to).slice(-MOST_MESSAGES)
  // Many would pile up and hide the picture, so each route then shows only its latest.
  const shown = flying.length <= FEW_MESSAGES ? flying : [...new Map(flying.map(m => [`${m.from}-${m.to}`, m])).values()]
  return shown.flatMap(m => {
    const way = route(m.from, m.to)
    if (!way) return []
    const gone = cursor.at - m.sent
    const traveled = m.arrives === Infinity ? Math.min(0.5, gone / (run.latency || 1)) :
      gone / (m.arrives - m.sent || 1)
    const share = 0.08 + traveled * (m.lost ? 0.42 : 0.84)
    // Messages that travel together are drawn side by side.
    const point = [0, 9, -9, 18].map(aside => way.at(share, aside)).find(p => !isNear(taken, p)) ?? way.at(share)
    taken.push(point)
    return [{ ...m, way, share, point }]
  })
}

/**
 * @param {Scene} scene
 * @param {ReturnType<typeof placeMessages>[number]} m
 * @param {Labels | undefined} labels if it shall have one
 */
function drawMessage({ run, emit }, m, labels) {
  const { send, from, to, way, point } = m, [type, content] = message(run.event(send)), tone = m.lost ? 'lost' : ''
  const name = `${type} from ${run.name(from)} to ${run.name(to)}${m.lost ? ', lost' : ''}`
  const dot = svg('g', {
    class: `message ${tone}`,
    ...(emit && pressable(`m${send}`, name, element => emit('message', { send, from, to, name: m.name, element }))),
  },
  svg('title', {}, content ? `${name}: ${content}` : name),
  emit && svg('circle', { class: 'grip', cx: point.x, cy: point.y, r: 14 }),
  svg('path', { d: way.path(m.share) }),
  svg('circle', { cx: point.x, cy: point.y, r: emit ? 6 : 4.5 }))
  // The label lies outside of the button, whose name says more.
  return [dot, labels && svg('g', { class: `label ${tone}`, 'aria-hidden': 'true' }, labels.draw(way, type, content))]
}

/** @type {(points: Point[], p: Point) => boolean} */
const isNear = (points, p) => points.some(q => Math.hypot(p.x - q.x, p.y - q.y) < 8)
