// Draws what is between the nodes of the picture: links, and messages on their way.

import { svg } from './dom.js'
import { between } from './layout.js'
import { arrowhead, cross, fit, line, widthOf } from './shapes.js'
import { isLost, isRequest, message } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 * @typedef {import('./layout.js').Box} Box
 * @typedef {import('./layout.js').Point} Point
 * @typedef {import('./viewer.js').Emit} Emit
 * @typedef {{run: Run, boxes: Map<number, Box>, dots: boolean, width: number, emit?: Emit}} Scene
 *   links and messages can be pressed if there is emit
 */

const MOST_MESSAGES = 150, MOST_LABELS = 3

/** @type {(boxes: Map<number, Box>, p: Point, margin: number) => boolean} */
const isCovered = (boxes, p, margin) => [...boxes.values()].some(box =>
  Math.abs(p.x - box.x) < box.width / 2 + 3 * margin && Math.abs(p.y - box.y) < box.height / 2 + margin)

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

/**
 * @param {Scene} scene
 * @param {number} at
 */
export function drawLinks({ run, boxes, dots, emit }, at) {
  const isCut = run.cutAt(at), links = []
  // The links of clients are drawn if there are few, unless they would seem to end at a card on their way.
  const few = run.links.size <= boxes.size
  const isFree = (/** @type {(share: number) => Point} */ point) =>
    [0.2, 0.4, 0.6, 0.8].every(share => !isCovered(boxes, point(share), 0))
  for (const [from, a] of boxes) {
    for (const [to, b] of boxes) {
      const there = isCut(from, to), back = isCut(to, from)
      const amongServers = !run.nodes[from - 1].client && !run.nodes[to - 1].client
      // Any link may be pressed, but otherwise only those that are used say something.
      const matters = run.links.has(`${from}-${to}`) || (emit && amongServers && !dots)
      if (from >= to || !matters || !(there || back || amongServers || (few && isFree(between(a, b))))) continue
      const point = there || !back ? between(a, b) : between(b, a), whole = line(point(0), point(1))
      const state = there && back ? 'cut' : there || back ? 'oneway' : ''
      const [sender, receiver] = (there || !back ? [from, to] : [to, from]).map(n => run.name(n))
      const name = state === 'oneway' ? `link from ${sender} to ${receiver}, cut in this direction` :
        `link between ${sender} and ${receiver}${state && ', cut'}`
      const middle = point(0.5), length = Math.hypot(point(1).x - point(0).x, point(1).y - point(0).y)
      const tip = point(Math.max(0.1, 0.5 - 8 / length))
      links.push(svg('g', {
        class: `link ${state}`,
          ...(emit && pressable(`${from}-${to}`, name, element => emit('link', { from, to, element }))),
      },
      svg('title', {}, name),
      emit && svg('path', { class: 'grip', d: whole }),
      svg('path', { class: 'wire', d: whole }),
      state === 'oneway' && svg('path', { class: 'mark', d: line(point(0), tip) + arrowhead(point(0), tip) }),
      state && !dots && svg('path', { class: 'mark', d: cross(middle) })))
    }
  }
  return links
}

/**
 * @param {string} text
 * @param {Point} point
 * @param {number} stageWidth
 */
function tag(text, point, stageWidth) {
  const shown = fit(text, 180, 11, 600), width = widthOf(shown, 11, 600) + 12
  const x = Math.max(width / 2 + 2, Math.min(stageWidth - width / 2 - 2, point.x))
  return [
    svg('rect', { x: x - width / 2, y: point.y - 9, width, height: 18, rx: 9 }),
    svg('text', { x, y: point.y + 4, 'text-anchor': 'middle' }, shown),
  ]
}

/**
 * The message that the chosen event sends, receives or is caused by, as an arrow.
 * @param {Scene} scene
 * @param {Cursor} cursor
 */
export function drawChosen({ run, boxes, width }, cursor) {
  const carries = (/** @type {{kind: string} | undefined} */ e) => ['send', 'deliver', 'drop'].includes(e?.kind ?? '')
  let e = run.event(cursor.event)
  if (e && !carries(e) && !isRequest(e) && !(e.kind === 'note' && e.peer)) {
    e = run.event(e.cause)
    if (!carries(e) || e.at !== cursor.at) return undefined
  }
  const sends = e && (e.kind === 'send' || isRequest(e))
  const [a, b] = e ? (sends ? [e.node, e.peer] : [e.peer, e.node]).map(n => boxes.get(n)) : []
  if (!a || !b || a === b) return undefined
  const point = between(a, b), lost = isLost(e), end = point(lost ? 0.8 : 1)
  const name = e.kind === 'note' ? 'SQL' : message(sends ? e : run.event(e.cause) ?? e)[0]
  const long = Math.hypot(end.x - point(0).x, end.y - point(0).y) > widthOf(name, 11, 600) + 40
  const place = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].map(point).find(p => !isCovered(boxes, p, 8)) ?? point(0.5)
  const wrong = run.isWrong(cursor.event)
  return svg('g', { class: `chosen ${wrong ? 'wrong' : lost ? 'lost' : ''}`, 'aria-hidden': 'true' },
    svg('path', { d: line(point(0), end) + (lost ? cross(end) : arrowhead(point(0), end)) }),
    long && tag(name, place, width))
}

/**
 * @param {Scene} scene
 * @param {Cursor} cursor
 */
export function drawMessages({ run, boxes, width, emit }, cursor) {
  const flying = run.inFlight(cursor).filter(m => m.from !== m.to).slice(-MOST_MESSAGES)
  /** @type {Point[]} */
  const taken = []
  return flying.map(m => {
    const a = boxes.get(m.from), b = boxes.get(m.to)
    if (!a || !b) return undefined
    const gone = cursor.at - m.sent
    const share = m.arrives === Infinity ? Math.min(0.5, gone / (run.latency || 1)) : gone / (m.arrives - m.sent)
    // Messages that travel together are drawn side by side.
    let aside = 5, p
    do p = between(a, b, aside)(0.08 + share * (m.lost ? 0.42 : 0.84))
    while ((aside += 9) < 30 && near(taken, p, 8))
    const labeled = flying.length <= MOST_LABELS && !cursor.event && !near(taken, p, 60)
    taken.push(p)
    const [type, content] = message(run.event(m.send))
    const name = `${type} from ${run.name(m.from)} to ${run.name(m.to)}${m.lost ? ', lost' : ''}`
    const { send, from, to } = m
    return svg('g', {
      class: `message ${m.lost ? 'lost' : ''}`,
      ...(emit && pressable(`m${send}`, name, element => emit('message', { send, from, to, name: m.name, element }))),
    },
    svg('title', {}, content ? `${name}: ${content}` : name),
    emit && svg('circle', { class: 'grip', cx: p.x, cy: p.y, r: 12 }),
    svg('path', { d: line(between(a, b, aside - 9)(0), p) }),
    svg('circle', { cx: p.x, cy: p.y, r: emit ? 6 : 4.5 }),
    labeled && tag(type, { x: p.x, y: p.y - 17 }, width))
  })
}

/** @type {(points: Point[], p: Point, distance: number) => boolean} */
const near = (points, p, distance) => points.some(q => Math.hypot(p.x - q.x, p.y - q.y) < distance)
