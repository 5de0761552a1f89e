// Draws a chart of categories with horizontal bars, which leave room for long names.

import { html } from '../../../report/page/web/dom.js'
import { number, ticks } from '../../../report/page/web/format.js'

/** @param {import('../../../report/page/web/chart.js').Chart} chart */
export function drawBars({ title, x, y, series }) {
  const all = series ?? [], color = (/** @type {number} */ i) => `--color: var(--series-${(i * 3 + (i >> 1)) % 6})`
  const scale = ticks(0, Math.max(0, ...all.flatMap(s => (s.points ?? []).map(p => p?.[1] ?? 0))), 3)
  const share = (/** @type {number} */ value) => `${100 * value / scale[scale.length - 1]}%`
  return html('figure', { class: 'chart bars' },
    html('figcaption', {}, html('strong', {}, title), html('span', { class: 'muted' }, y.unit)),
    all.length > 1 && html('ul', { class: 'legend' }, all.map((s, i) =>
      html('li', {}, html('i', { style: color(i) }), s.name))),
    html('dl', {}, (x.names ?? []).flatMap((name, row) => [html('dt', {}, name), html('dd', {}, all.map((s, i) => {
      const value = s.points?.[row]?.[1]
      return html('div', {}, html('i', { style: `${color(i)}; width: ${share(value ?? 0)}` }),
        html('span', { class: 'unseen' }, `${s.name}: `), value === undefined ? 'none' : number(value))
    }))])),
    html('div', { class: 'axis', 'aria-hidden': 'true' }, scale.map(v =>
      html('span', { style: `left: ${share(v)}` }, number(v)))))
}
