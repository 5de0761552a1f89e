// Draws the series of a chart so that they can be told apart, even where they have the same values.

import { svg } from './dom.js'
import { widthOf } from './shapes.js'

/**
 * @typedef {import('./chart.js').Chart} Chart
 * @typedef {import('./chart.js').Series} Series
 * @typedef {import('./chart.js').Scale} Scale
 * @typedef {import('./layout.js').Point} Point
 */

const APART = 2.5 // pixels between lines that would cover each other
const WIDEST = 3 * APART // of a bundle of such lines; in a wider one, the outer lines would show wrong values
const NAME = 11 // the size of a line's name, and its height

/** @param {Series} series */
const isLine = ({ style }) => !style || style === 'steps'

/**
 * One path for each series, so that 100,000 points are no more elements than ten, and the place where it ends.
 * @param {Chart} chart
 * @param {Scale} x
 * @param {Scale} y
 * @param {{left: number, right: number, top: number, floor: number}} plot
 * @returns {{path: string, end: Point | undefined}[]}
 */
export function outlines(chart, x, y, { left, right, top, floor }) {
  const all = chart.series ?? [], bars = all.filter(s => s.style === 'bars')
  const slots = chart.x.names?.length ?? Math.max(1, ...bars.map(s => s.points?.length ?? 0))
  const width = Math.min(36, (0.7 * (right - left)) / slots / Math.max(1, bars.length))
  /** @type {Map<number, number[]>} the heights of the lines so far, by x */
  const taken = new Map()
  const apart = Math.min(APART, WIDEST / Math.max(1, all.filter(isLine).length - 1))
  return all.map((series, index) => {
    const parts = new Set(), points = series.points ?? []
    let end
    for (const [i, p] of points.entries()) {
      if (!p) continue
      const px = +x.place(p[0]).toFixed(1), exact = +y.place(p[1]).toFixed(1)
      const py = isLine(series) ? freeHeight(taken, p[0], exact, { apart, top, floor }) : exact
      end = { x: px, y: py }
      if (series.style === 'dots') {
        parts.add(`M${Math.round(px)} ${Math.round(py)}h0`)
      } else if (series.style === 'bars') {
        parts.add(`M${px + (bars.indexOf(series) - bars.length / 2) * width} ${floor}V${py}h${width}V${floor}z`)
      } else if (series.style === 'steps') {
        // Lines that fall together do so side by side, and none before its time.
        const next = points[i + 1]?.[0] ?? 2 * p[0] - (points[i - 1]?.[0] ?? p[0] - 1), delay = (index * apart) / 1.5
        end.x = Math.min(right, x.place(next) + delay)
        parts.add(`${points[i - 1] ? 'L' : 'M'}${Math.min(right, px + delay)} ${py}H${end.x}`)
      } else {
        parts.add(points[i - 1] ? `L${px} ${py}` : `M${px} ${py}h0`)
      }
    }
    return { path: [...parts].join(''), end }
  })
}

/**
 * The height in the plot at which a line covers no earlier one. Two colors on top of each other would look like a third.
 * @param {Map<number, number[]>} taken
 * @param {number} x
 * @param {number} exact
 * @param {{apart: number, top: number, floor: number}} room
 */
function freeHeight(taken, x, exact, { apart, top, floor }) {
  const others = taken.get(x) ?? []
  const isFree = (/** @type {number} */ y) => others.every(other => Math.abs(other - y) >= apart - 0.1)
  const beside = others.flatMap(other => [other - apart, other + apart]).filter(y => top <= y && y <= floor)
  const [nearest = exact] = [exact, ...beside].filter(isFree).sort((a, b) => Math.abs(a - exact) - Math.abs(b - exact))
  taken.set(x, [...others, nearest])
  return nearest
}

/**
 * Whether the lines of a chart have their names at their ends, which helps those who can't tell colors apart.
 * @param {Chart} chart
 */
export function hasNames({ series, x }) {
  return !x.run && !!series && series.length > 1 && series.every(s => isLine(s) && s.name.length <= 14)
}

/** @param {Series[]} all */
export const widthOfNames = all => Math.max(...all.map(s => widthOf(s.name, NAME, 600))) + 8

/**
 * @param {{name: string, style: string, end: Point | undefined}[]} lines
 * @param {number} floor
 */
export function drawNames(lines, floor) {
  const ending = lines.flatMap(({ end, ...rest }) => (end ? [{ ...rest, ...end }] : [])).sort((a, b) => a.y - b.y)
  // Names that would meet are pushed down, and then up again from the axis.
  const stacked = ending.filter(line => line.x > Math.max(...ending.map(other => other.x)) - 30)
  for (let i = 1; i < stacked.length; i++) stacked[i].y = Math.max(stacked[i].y, stacked[i - 1].y + NAME)
  for (let i = stacked.length - 1; i >= 0; i--) {
    const below = stacked[i + 1]?.y ?? floor + NAME
    stacked[i].y = Math.min(stacked[i].y, below - NAME)
  }
  return svg('g', {}, stacked.map(({ name, style, x, y }) =>
    svg('text', { class: 'end', style, x: x + 5, y: y + 3 }, name)))
}
