// The figures and charts of a run: those that came with it, and those that any run has.

import { drawChart, drawFigures } from './chart.js'
import { fill, html } from './dom.js'
import { number } from './format.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./chart.js').Point} Point
 */

const BINS = 50

/**
 * @param {Run} run
 * @returns {import('./chart.js').Section}
 */
function traffic(run) {
  const x = { label: 'time', unit: 's', run: true }, step = run.end / BINS / 1e9
  const rate = (/** @type {{sent: number}[]} */ messages) => {
    const points = Array.from({ length: BINS }, (_, i) => /** @type {Point} */ ([(i + 0.5) * step, 0]))
    for (const m of messages) points[Math.min(BINS - 1, Math.floor(m.sent / 1e9 / step))][1] += 1 / step
    return points
  }
  const latencies = (/** @type {boolean} */ ok) => run.data.operations.filter(o => o.return &&
    (o.outcome === 'ok') === ok)
    .map(o => /** @type {Point} */ ([run.event(o.call).at / 1e9,
      (run.event(o.return).at - run.event(o.call).at) / 1e6]))
  // A message that was duplicated arrives twice.
  const sent = run.messages.filter((m, i) => m.send !== run.messages[i - 1]?.send), lost = sent.filter(m => m.lost)
  const charts = [{
    title: 'Latency of operations', x, y: { unit: 'ms' }, series: [
      { name: 'answered', style: 'dots', points: latencies(true) },
      { name: 'failed or unknown', style: 'dots', tone: 'bad', points: latencies(false) },
    ].filter(s => s.points.length),
  }, {
    title: 'Messages', x, y: { unit: 'per second' },
    series: [{ name: 'sent', points: rate(sent) },
      ...(lost.length ? [{ name: 'lost', tone: 'fault', points: rate(lost) }] : [])],
  }]
  const figures = Object.entries({ Operations: run.data.operations, Messages: sent, Lost: lost, Events: run.events })
    .map(([name, all]) => ({ name, value: number(all.length) }))
  return { title: 'Traffic', figures, charts: charts.filter(c => c.series.length) }
}

export class Sections {
  element = html('div', { class: 'sections scroller', tabindex: 0, role: 'group', 'aria-label': 'Charts' })
  /** @type {((x: number) => void)[]} */
  #marks = []
  #seek

  /** @param {(at: number) => void} seek */
  constructor(seek) { this.#seek = seek }

  /** @param {Run} run */
  show(run) {
    const bands = run.spans.filter(s => s.kind !== 'role')
      .map(s => /** @type {[number, number]} */ ([s.began / 1e9, Math.min(s.ended, run.end) / 1e9]))
    this.#marks = []
    fill(this.element, [...(run.data.sections ?? []), traffic(run)].map(section => html('section', {},
      // The words of an explanation are above the steps.
      html('h3', { class: section === run.explanation ? 'unseen' : '' }, section.title),
      section !== run.explanation && [
        section.text && html('p', {}, section.text), section.figures && drawFigures(section.figures),
      ],
      html('div', { class: 'charts' }, (section.charts ?? []).map(chart => {
        const timed = chart.x.run ? { bands, onPick: (/** @type {number} */ x) => this.#seek(x * 1e9) } : {}
        const { element, mark } = drawChart(chart, { height: section === run.explanation ? 104 : 150, ...timed })
        if (chart.x.run) this.#marks.push(mark)
        return element
      })))))
  }

  /** @param {import('./run.js').Cursor} cursor */
  update({ at }) { for (const mark of this.#marks) mark(at / 1e9) }
}
