// Draws the rows and the lifelines of the sequence diagram. Each label has its row to itself, so none covers an arrow.

import { svg } from './dom.js'
import { count, time } from './format.js'
import { isArrow, LINE } from './rows.js'
import { arrowhead, cross, fit, line, widthOf, wrap } from './shapes.js'
import { isLost, isRequest, label } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').RunEvent} RunEvent
 * @typedef {import('./rows.js').Row} Row
 * @typedef {{run: Run, rows: import('./rows.js').Rows, xs: Map<number, number>, left: number, right: number}} Sheet
 *   xs are the places of the lifelines, and labels stay between left and right
 */

const SIZE = 12, STRONG = 600, MOST_LINES = 14

/**
 * The lines of a label, each with its strong part and the rest.
 * @param {[string, string]} words
 * @param {number} room
 * @param {number} most the last of these lines is shortened if there are more
 * @returns {[string, string][]}
 */
function linesOf([strong, rest], room, most) {
  const isShort = widthOf(strong, SIZE, STRONG) + widthOf(` ${rest}`.slice(0, 400), SIZE) <= room
  if (isShort && !/\n/.test(strong + rest)) return [[strong, rest && (strong && ' ') + rest]]
  const whole = `${strong} ${rest}`.trim(), lines = wrap(whole, room, SIZE, STRONG)
  const shown = lines.slice(0, most)
  if (lines.length > most) shown[most - 1] = fit(lines.slice(most - 1).join(' '), room, SIZE, STRONG)
  let left = strong.length // of the strong part
  return shown.map(line => {
    const split = Math.max(0, left)
    left -= line.length + 1
    return [line.slice(0, split), line.slice(split)]
  })
}

/** @param {{left: number, right: number}} sheet */
const roomOf = ({ left, right }) => right - left - 14

/**
 * How many lines the label of an event or of the verdict needs.
 * @param {Run} run
 * @param {RunEvent | undefined} e
 * @param {{left: number, right: number}} sheet
 */
export const countLines = (run, e, sheet) =>
  linesOf(e ? label(run, e) : [run.data.headline, ''], roomOf(sheet), MOST_LINES).length

/**
 * A label around a place, moved and broken as far as the sheet demands.
 * @param {Sheet} sheet
 * @param {[string, string]} words
 * @param {number} center
 * @param {number} y of its first line
 * @param {number} most lines
 */
function text(sheet, words, center, y, most = 1) {
  const lines = linesOf(words, roomOf(sheet), most)
  const width = Math.max(...lines.map(([strong, rest]) => widthOf(strong, SIZE, STRONG) + widthOf(rest, SIZE)))
  const x = Math.max(sheet.left + 7, Math.min(sheet.right - 7 - width, center - width / 2))
  const spans = lines.map(([strong, rest], i) => svg('tspan', { x, y: y + i * LINE },
    svg('tspan', { class: 'strong' }, strong), rest + (i < lines.length - 1 ? ' ' : '')))
  return { x, width, element: svg('text', {}, spans) }
}

/**
 * @param {Sheet} sheet
 * @param {[string, string]} words
 * @param {number} center
 * @param {Row} row
 */
function box(sheet, words, center, { y, height, lines }) {
  const { x, width, element } = text(sheet, words, center, y + 16.5, lines)
  return [svg('rect', { class: 'box', x: x - 6, y: y + 3, width: width + 12, height: height - 6, rx: 5 }), element]
}

/** @param {Row} row of an arrow */
const shaftOf = row => row.y + row.height - 6

/**
 * A box beside a dot on the lifeline, so that it is clear whose it is however wide it gets.
 * @param {Sheet} sheet
 * @param {[string, string]} words
 * @param {number} x
 * @param {Row} row
 */
function note(sheet, words, x, row) {
  const { width } = text(sheet, words, x, 0), after = sheet.right - x, before = x - sheet.left
  const fits = Math.max(after, before) > width + 26, toRight = after > width + 26 || after > before
  const side = toRight ? { ...sheet, left: x + 6 } : { ...sheet, right: x - 6 }
  const crowded = !fits || (row.lines ?? 1) > 1
  return [
    ...box(crowded ? sheet : side, words, x, row),
    svg('circle', { cx: x, cy: row.y + (crowded ? 2.5 : 12.5), r: 3 }),
  ]
}

/**
 * @param {Sheet} sheet
 * @param {RunEvent} e
 * @param {Row} row
 */
function arrow(sheet, e, row) {
  const { run, xs } = sheet, y = shaftOf(row), lost = isLost(e)
  const [sender, receiver] = isRequest(e) ? [e.node, e.peer] : [e.peer, e.node]
  const from = { x: xs.get(sender) ?? 0, y }, x = xs.get(receiver) ?? 0
  const to = { x: lost ? x - Math.sign(x - from.x) * 14 : x - Math.sign(x - from.x), y }
  const both = row.packets?.some(p => p.node !== e.node)
  const words = text(sheet, row.packets ? ['TCP', 'packets'] : label(run, e), (from.x + x) / 2, row.y + 14, row.lines)
  return [
    svg('rect', { class: 'clear', x: words.x - 2, y: row.y + 3, width: words.width + 4, height: row.height - 13 }),
    words.element,
    ...(row.losses ?? []).flatMap(other => {
      const lane = xs.get(other.node) ?? 0, end = { x: lane - Math.sign(lane - from.x) * 14, y }
      return [svg('path', { class: 'shaft', d: line(from, end) }), svg('path', { d: cross(end) })]
    }),
    svg('path', { class: 'shaft', d: line(from, to) }),
    svg('path', { d: lost ? cross(to) : arrowhead(from, to) + (both ? arrowhead(to, from) : '') }),
  ]
}

/**
 * Where rows lie between the sending of a message and its arrow, a dotted line leads down from the sending.
 * @param {Sheet} sheet
 * @param {Row} row
 */
export function drawWait({ run, rows, xs }, row) {
  const { event: e, y, packets } = row
  const sent = e && isArrow(e) && e.kind !== 'note' && !isRequest(e) && !packets && run.event(e.cause),
    before = rows.between(y - 1, y - 1)[0]
  if (!sent || !before || e.effect === 'undelivered' || rows.yOf(sent.at, sent.id) >= before.y) return undefined
  const from = xs.get(e.peer) ?? 0, side = from + Math.sign((xs.get(e.node) ?? 0) - from) * 7
  return svg('path', { class: 'wait', d: `M${from} ${rows.yOf(sent.at, sent.id)}H${side}V${shaftOf(row)}` })
}

/**
 * @param {Run} run
 * @param {RunEvent} e
 * @param {RunEvent[]} losses all events of its row
 */
function toneOf(run, e, losses) {
  if (run.isWrong(e.id)) return 'wrong'
  if (run.markOf(e.id)) return run.markOf(e.id)
  if (e.effect === 'undelivered' && !losses.some(lost => run.data.decisive?.includes(lost.cause))) return 'fault faint'
  if (['fault', 'fault end', 'crash', 'halt'].includes(e.kind) || isLost(e)) return 'fault'
  if (e.kind === 'invoke' || e.kind === 'return') return 'operation'
  return e.kind === 'role' ? 'role' : ''
}

/**
 * @param {Sheet} sheet
 * @param {Row} row
 */
export function drawRow(sheet, row) {
  const { run, xs, left, right } = sheet, { event: e, gap, y, height } = row, middle = (left + right) / 2
  const area = svg('rect', { class: 'area', x: 0, y, width: right, height })
  if (gap) {
    const words = [gap.lasts > 0 && `${time(gap.lasts)} later`, gap.hidden.length &&
      `show ${count(gap.hidden.length, 'event')}`]
    const { x, width, element } = text(sheet, ['', words.filter(Boolean).join(' · ')], middle, y + 15)
    return svg('g', { class: gap.hidden.length ? 'gap fold' : 'gap', 'data-fold': gap.hidden[0]?.id }, area,
      svg('path', { d: `M${left} ${y + 11}H${right}` }),
      svg('rect', { class: 'clear', x: x - 6, y: y + 3, width: width + 12, height: 16 }), element)
  }
  const baseline = y + (e && isArrow(e) ? 19 : 16.5)
  const stamp = [
    svg('text', { class: 'time', x: left - 4, y: baseline }, time(row.at)),
    svg('text', { class: 'number', x: 3, y: baseline }, String(row.step ?? '')),
  ]
  if (!e) return svg('g', { class: 'wrong' }, stamp, box(sheet, [run.data.headline, ''], middle, row))
  const words = label(run, e), x = xs.get(e.node), half = text(sheet, words, middle, 0).width / 2
  const centered = x === undefined || (!['note', 'timer', 'deliver', 'drop'].includes(e.kind) &&
    Math.min(x - left, right - x) > half * 0.4)
  const tone = toneOf(run, e, [e, ...row.losses ?? []])
  return svg('g', { class: `${tone} ${isArrow(e) ? 'arrow' : ''}`, 'data-event': e.id },
    svg('title', {}, words.join(' ').trim()), area, stamp,
    isArrow(e) ? arrow(sheet, e, row) : centered ? box(sheet, words, x ?? middle, row) : note(sheet, words, x, row))
}

/**
 * The lifelines between two places, with bars for roles, troubles and operations.
 * @param {Sheet} sheet
 * @param {number} top
 * @param {number} bottom
 */
export function drawLifelines({ run, rows, xs }, top, bottom) {
  /** @type {(kind: string, node: number, from: number, to: number, width: number, title: string) =>
   *   SVGElement | false} */
  const bar = (kind, node, from, to, width, title) => {
    const x = xs.get(node), y = Math.max(from, top)
    return x !== undefined && from < bottom && to > top && svg('rect', {
      class: `bar ${kind}`, x: x - width / 2, width, y, height: Math.max(2, Math.min(to, bottom) - y), rx: 3,
    }, svg('title', {}, title))
  }
  /** @type {(kind: string, width: number) => (SVGElement | false)[]} */
  const spans = (kind, width) => [...run.spans, ...run.isolations].filter(s => s.kind === kind)
    .map(s => bar(kind, s.node, rows.yOf(s.began, s.first), rows.yOf(s.ended, s.last), width, s.text || kind))
  const place = (/** @type {number} */ id) => (rows.byEvent.get(id)?.y ?? rows.yOf(run.event(id).at, id) - 12) + 12
  // Of operations that overlap, one bar is enough.
  const covered = /** @type {Map<number, number>} */ (new Map())
  const waits = run.data.operations.filter(o => rows.byEvent.has(o.call) || rows.byEvent.has(o.return)).map(o => {
    const { node } = run.event(o.call), from = Math.max(place(o.call), covered.get(node) ?? 0)
    const to = o.return ? place(o.return) : rows.height
    covered.set(node, Math.max(from, to))
    return to > from && bar(o.wrong ? 'waits wrong' : 'waits', node, from, to, 6, o.text)
  })
  return [
    ...spans('isolated', 26),
    ...[...xs.values()].map(x => svg('path', { class: 'lifeline', d: `M${x} ${top}V${bottom}` })),
    ...spans('role', 8), ...spans('pause', 12), ...spans('down', 12), ...waits,
  ]
}
