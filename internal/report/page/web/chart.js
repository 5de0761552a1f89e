// Draws the charts and figures of package chart. It knows nothing about runs, so any page can use it.

import { fill, html, legend, onResize, svg } from './dom.js'
import { number, ticks } from './format.js'
import { drawNames, hasNames, outlines, widthOfNames } from './series.js'

/**
 * @typedef {{label?: string, unit?: string, log?: boolean, names?: string[], run?: boolean}} Axis
 * @typedef {[x: number, y: number]} Point
 * @typedef {{name: string, style?: string, tone?: string, points: (Point | null)[] | null}} Series
 * @typedef {{title: string, x: Axis, y: Axis, series: Series[] | null, target?: {name: string, value: number}}} Chart
 * @typedef {{name: string, value: string, note?: string, tone?: string}} Figure
 * @typedef {{title: string, text?: string, figures?: Figure[], charts?: Chart[], explains?: boolean,
 *   leads?: boolean}} Section
 * @typedef {{place: (value: number) => number, ticks: number[], label: (value: number) => string}} Scale
 *
 * @typedef {object} ChartOptions
 * @property {number} [height] of the plot with its axes, in pixels
 * @property {[from: number, to: number][]} [bands] ranges of x in which there were faults
 * @property {number[]} [covers] values that the x axis includes, besides those of the points
 * @property {(x: number) => void} [onPick] is called with the x of the point that is nearest to a click
 */

/**
 * @param {Axis} axis
 * @param {number[]} values
 * @param {number} from the pixel of the lowest value
 * @param {number} to that of the highest
 * @param {number} gap pixels between ticks
 * @returns {Scale}
 */
function scale(axis, values, from, to, gap) {
  const { names, log } = axis, wanted = Math.abs(to - from) / gap
  if (names?.length) {
    const place = (/** @type {number} */ v) => from + ((v + 0.5) / names.length) * (to - from)
    return { place, ticks: names.map((_, i) => i), label: v => names[v] ?? '' }
  }
  const usable = log ? values.filter(v => v > 0).map(Math.log10) : [0, ...values]
  let low = usable.reduce((a, b) => Math.min(a, b), usable[0] ?? 0)
  let high = usable.reduce((a, b) => Math.max(a, b), low)
  if (high === low && !log) high++
  let marks = ticks(low, high, log ? Math.min(wanted, Math.ceil(high - low)) : wanted)
  if (log) marks = [...new Set([Math.floor(low), ...marks.filter(Number.isInteger),
    Math.floor(high) + 1])].sort(byValue)
  low = marks[0]
  if (axis.run && high > low) marks = marks.filter(v => v <= high)
  else high = marks[marks.length - 1]
  return {
    place: v => from + (((log ? Math.max(Math.log10(v) || 0, low) : v) - low) / (high - low)) * (to - from),
    ticks: log ? marks.map(v => 10 ** v) : marks,
    label: number,
  }
}

const byValue = (/** @type {number} */ a, /** @type {number} */ b) => a - b
const pointsOf = (/** @type {Series} */ s) => (s.points ?? []).filter(p => p !== null)

/** @param {Axis} axis */
function titleOf({ label = '', unit = '' }) {
  return !label || !unit || unit.startsWith('/') ? label + unit : `${label} (${unit})`
}

const withUnit = (/** @type {Axis} */ a, /** @type {number} */ v) =>
  a.names?.[v] ?? `${number(v)} ${a.unit ?? ''}`.trim()

/**
 * Draws a chart, which follows the width of its element.
 * @param {Chart} chart
 * @param {ChartOptions} options
 * @returns {{element: HTMLElement, mark: (x: number | undefined) => void}} mark moves a vertical line
 */
export function drawChart(chart, { height = 170, bands = [], covers = [], onPick } = {}) {
  const all = chart.series ?? [], points = all.flatMap(pointsOf), { target } = chart
  const look = (/** @type {Series} */ s) => ({
    class: `series ${s.style || 'line'}`, style: `--color: var(--${s.tone || `series-${all.indexOf(s) % 6}`})`,
  })
  const samples = /** @type {Record<string, string>} */ ({ dots: 'M4 5h0M13 5h0', bars: 'M4 0h10v10H4z' })
  const entries = all.map(s => /** @type {[SVGElement, string]} */ (
    [svg('path', { ...look(s), d: samples[s.style ?? ''] ?? 'M1 5h16' }), s.name]))
  if (target) {
    entries.push([svg('path', { class: 'target', d: 'M0 5h18' }), `${target.name}: ${withUnit(chart.y, target.value)}`])
  }
  if (bands.length) entries.push([svg('rect', { class: 'band', width: 18, height: 10 }), 'fault'])
  const summary = all.map(s => {
    const values = pointsOf(s).map(p => p[1]).sort(byValue)
    if (!values.length) return `${s.name}: no values`
    return `${s.name}: from ${withUnit(chart.y, values[0])} to ${withUnit(chart.y, values[values.length - 1])}`
  })
  const plot = svg('svg', { height, role: 'img', 'aria-label': `${chart.title}. ${summary.join('. ')}` })
  const marker = svg('path', { class: 'marker' }), readout = html('div', { class: 'readout', hidden: true })
  const element = html('figure', { class: 'chart' },
    html('figcaption', {}, html('strong', {}, chart.title), html('span', { class: 'muted' }, titleOf(chart.y))),
    legend(entries), html('div', { class: 'plot' }, plot, readout))

  const top = 8, floor = height - (chart.x.run ? 18 : 32)
  /** @type {Scale | undefined} */
  let x
  /** @type {number | undefined} */
  let marked
  const mark = (/** @type {number | undefined} */ at) => {
    marked = at
    marker.setAttribute('d', x && at !== undefined ? `M${x.place(at)} ${top}V${floor}` : '')
  }

  onResize(element, () => {
    const y = scale(chart.y, [...points.map(p => p[1]), ...(target ? [target.value] : [])], floor, top, 26)
    const left = Math.max(34, 12 + 6.5 * Math.max(...y.ticks.map(v => y.label(v).length)))
    const named = hasNames(chart), right = element.clientWidth - (named ? widthOfNames(all) : 14)
    const across = x = scale(chart.x, [...points.map(p => p[0]), ...covers], left, right, 70)
    const drawn = outlines(chart, across, y, { left, right, top, floor })
    const clamp = (/** @type {number} */ v) => Math.min(right, across.place(v))
    fill(plot,
      bands.map(([a, b]) => svg('rect', {
        class: 'band', x: clamp(a), width: Math.max(1, clamp(b) - clamp(a)), y: top, height: floor - top,
      })),
      y.ticks.flatMap(v => [
        svg('path', { class: 'grid', d: `M${left} ${Math.round(y.place(v)) + 0.5}H${right}` }),
        svg('text', { x: left - 6, y: y.place(v) + 4, 'text-anchor': 'end' }, y.label(v)),
      ]),
      across.ticks.map(v => svg('text', { x: across.place(v), y: floor + 15, 'text-anchor': 'middle' },
        chart.x.run ? withUnit(chart.x, v) : across.label(v))),
      !chart.x.run && svg('text', { x: (left + right) / 2, y: height - 3, 'text-anchor': 'middle' }, titleOf(chart.x)),
      all.map((s, i) => svg('path', { ...look(s), d: drawn[i].path })),
      named && drawNames(all.map((s, i) => ({ name: s.name, style: look(s).style, end: drawn[i].end })), floor),
      target && svg('path', { class: 'target', d: `M${left} ${y.place(target.value)}H${right}` }),
      marker)
    mark(marked)
  })

  /** @type {(among: Point[], pixel: number) => Point | undefined} */
  const nearest = (among, pixel) => {
    const distance = (/** @type {Point} */ p) => Math.abs((x?.place(p[0]) ?? 0) - pixel)
    return among.reduce((a, b) => (distance(b) < distance(a) ? b : a), among[0])
  }
  const pixelOf = (/** @type {MouseEvent} */ event) => event.clientX - plot.getBoundingClientRect().left
  plot.onpointermove = event => {
    const pixel = pixelOf(event), at = nearest(points, pixel)
    if (!at) return
    fill(readout, html('strong', {}, withUnit(chart.x, at[0])), all.map(s => {
      const p = pointsOf(s).find(p => p[0] === at[0])
      return p && html('div', {}, `${s.name}: ${withUnit(chart.y, p[1])}`)
    }))
    readout.hidden = false
    readout.classList.toggle('left', pixel > element.clientWidth / 2)
  }
  plot.onpointerleave = () => { readout.hidden = true }
  plot.onclick = event => {
    const at = nearest(points, pixelOf(event))
    if (at) onPick?.(at[0])
  }
  return { element, mark }
}

/** @param {Figure[]} figures */
export function drawFigures(figures) {
  return html('dl', { class: 'figures' }, figures.map(f => html('div', {},
    html('dt', {}, f.name), html('dd', { class: `value ${f.tone ?? ''}` }, f.value), f.note && html('dd', {}, f.note))))
}
