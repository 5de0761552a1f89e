// The comparisons: charts that are computed again when a slider moves.

import { drawChart } from '../../../report/page/web/chart.js'
import { fill, html } from '../../../report/page/web/dom.js'
import { number } from '../../../report/page/web/format.js'
import { drawBars } from './bars.js'
import { chooser, offer } from './controls.js'
import { Canceled, Simulator } from './simulator.js'

/** @typedef {{comparison: string, settings?: Record<string, number>}} Address */

const sentence = (/** @type {string} */ text) => text[0].toUpperCase() + text.slice(1)

export class Comparisons {
  chooser = chooser('comparison', 'Comparison')
  #question = html('h1')
  #sliders = html('div', { class: 'sliders' })
  #texts = html('div', { class: 'texts' })
  #terms = html('dl', { class: 'terms' })
  #lesson = html('p', { id: 'lesson' })
  #charts = html('div', { id: 'charts' })
  #progress = html('progress', { 'aria-label': 'Runs that are done' })
  #status = html('output', { id: 'computing', class: 'muted' })
  element = html('main', { id: 'comparisons', hidden: true },
    html('div', { class: 'line' }, this.#question, this.#status, this.#progress),
    html('section', { class: 'panel', 'aria-label': 'Setup', tabindex: 0 }, this.#sliders, this.#texts, this.#terms),
    html('section', { class: 'panel', 'aria-label': 'Results', tabindex: 0 }, this.#lesson, this.#charts))
  #simulator = new Simulator() // of its own, since canceling ends it
  #known
  /** @type {Map<string, Record<string, number>>} where the user has left the sliders, by the IDs of the comparisons */
  #moved = new Map()

  /** @param {import('./simulator.js').Comparison[]} known */
  constructor(known) {
    this.#known = known
    // On a phone the questions would be cut off. The heading has the one that is chosen.
    const isWide = matchMedia('(width >= 64rem)').matches
    offer(this.chooser, known.map(c => [c.id, isWide ? `${c.id}: ${c.question}` : c.id]), 'retries')
  }

  /** Opens the comparison that is chosen, with its sliders where they were. */
  openChosen() { this.open({ comparison: this.chooser.value, settings: this.#moved.get(this.chooser.value) }) }

  /** @param {Address} address */
  open({ comparison, settings }) {
    const c = this.#known.find(c => c.id === comparison)
    let values = { ...settings }
    if (!c) throw new Error(`there is no comparison "${comparison}"`)
    this.chooser.value = c.id
    this.#question.textContent = sentence(c.question)
    fill(this.#texts, html('h2', {}, 'The setup, with the default values'), html('p', {}, c.setup))
    for (const element of [this.#charts, this.#terms, this.#lesson]) fill(element)
    fill(this.#sliders, c.sliders.map(s => {
      const { min, max, step } = s, shown = html('span', { class: 'amount' }), usual = html('span', { class: 'muted' })
      const input = html('input', { id: `slider-${s.id}`, type: 'range', min, max, step })
      const show = () => {
        fill(shown, `${number(input.valueAsNumber)} ${s.unit}`)
        fill(usual, input.valueAsNumber !== s.default && `(default ${number(s.default)})`)
      }
      input.value = String(values[s.id] ?? s.default)
      show()
      input.oninput = () => {
        show()
        this.cancel()
      }
      input.onchange = () => {
        // The address may have had settings that no slider has or can show.
        const inputs = [...this.#sliders.querySelectorAll('input')]
        values = Object.fromEntries(c.sliders.flatMap((slider, i) =>
          (inputs[i].valueAsNumber === slider.default ? [] : [[slider.id, inputs[i].valueAsNumber]])))
        this.#compute(c.id, values)
      }
      // A slider that is dragged back to where it was does not change, but has canceled the runs.
      input.onpointerup = () => input.valueAsNumber === (values[s.id] ?? s.default) && this.#compute(c.id, values)
      return html('label', {}, html('span', {}, s.name), shown, usual, input)
    }))
    this.#compute(c.id, values)
  }

  cancel() { this.#simulator.cancel() }

  /**
   * @param {string} id
   * @param {Record<string, number>} settings
   */
  async #compute(id, settings) {
    this.cancel()
    this.#moved.set(id, settings)
    const address = { 'seedbed-playground': 2, comparison: id, settings }
    history.replaceState(null, '', `#${encodeURIComponent(JSON.stringify(address))}`)
    this.#progress.hidden = false
    this.#progress.removeAttribute('value')
    this.#status.textContent = 'Simulating…'
    this.#lesson.textContent = ''
    this.#charts.classList.add('stale')
    try {
      const request = { compare: { id, seed: 1, settings } }
      this.#draw((await this.#simulator.ask(request, a => this.#draw(a.figure))).figure)
    } catch (error) {
      if (error instanceof Canceled) return
      this.#moved.delete(id) // they come from a wrong address
      this.#progress.hidden = true
      this.#status.textContent = error instanceof Error ? error.message : String(error)
    }
  }

  /** @param {import('./simulator.js').Figure} figure */
  #draw({ done, runs, charts, periods = [], terms, lesson }) {
    Object.assign(this.#progress, { max: runs, value: done, hidden: done === runs })
    this.#status.textContent = done < runs ? `Simulating ${done + 1} of ${runs}…` : `Simulated all ${runs}`
    this.#lesson.textContent = lesson
    fill(this.#terms, terms.map(t => html('div', {}, html('dt', {}, t.Name), html('dd', {}, t.Text))))
    if (!done) return
    this.#charts.classList.remove('stale')
    // A line ends early if there is nothing to measure, such as latency without answers. Its axis must not.
    const covers = (/** @type {string | undefined} */ label) => charts.filter(c => c.x.label === label)
      .flatMap(c => c.series ?? []).flatMap(s => s.points ?? []).flatMap(p => (p ? [p[0]] : []))
    fill(this.#charts, charts.map(chart => {
      if (chart.x.names) return drawBars(chart)
      const { element } = drawChart(chart, {
        height: 185, bands: periods.map(p => [p.from, p.to]), covers: covers(chart.x.label),
      })
      // The legend calls each band a fault, but these have names.
      const band = element.querySelector('.legend .band')?.closest('li')?.lastChild
      if (band) band.textContent = periods.map(p => p.name).join(', then ')
      return element
    }))
  }
}
