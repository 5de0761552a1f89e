// What is at the cursor in full: an event, or the state of a node.

import { damagedFiles } from './activity.js'
import { conditionOf, statusOf } from './condition.js'
import { fill, html } from './dom.js'
import { count, time } from './format.js'
import { drawPart, greatest } from './state.js'
import { sentence } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 */

export class Details {
  #now = html('strong', { class: 'now' })
  #event = html('span', { id: 'event' })
  #sheet = html('div', { class: 'sheet', popover: 'auto', role: 'dialog', 'aria-label': 'Details', tabindex: 0 })
  #line = html('button', { type: 'button', title: 'Show all of it', 'data-repeats': true, onclick: () => this.#openEvent() },
    this.#now, this.#event)
  element = html('div', { class: 'details' }, this.#line, this.#sheet)
  /** @type {{run: Run, cursor: Cursor, differs: boolean} | undefined} */
  #shown

  /**
   * @param {Run} run
   * @param {Cursor} cursor
   * @param {boolean} differs whether the event is the first that the other run does not have
   * @param {boolean} playing
   */
  update(run, cursor, differs, playing) {
    this.#shown = { run, cursor, differs }
    const e = run.event(cursor.event)
    this.#event.setAttribute('aria-live', playing || !e ? 'off' : 'polite')
    this.#now.textContent = time(cursor.at)
    const flying = e ? 0 : run.inFlight(cursor).length
    const between = cursor.at >= run.end ? 'the run ends' :
      `${flying ? count(flying, 'message') : 'no message'} on the way`
    this.#event.textContent = !e ? between :
      (differs ? 'The first event that the other run does not have: ' : '') + sentence(run, e)
  }

  #openEvent() {
    if (!this.#shown) return
    const { run, cursor } = this.#shown, e = run.event(cursor.event), cause = e && run.event(e.cause)
    if (!e) {
      const sends = run.inFlight(cursor).slice(0, 50).map(m => html('p', {}, sentence(run, run.event(m.send))))
      return this.#open(`At ${time(cursor.at)}`, sends.length ? sends : [html('p', {}, 'No message is on the way.')])
    }
    this.#open(`Event ${e.id}, at ${time(e.at)}`, [
      html('p', {}, sentence(run, e)),
      cause && html('p', { class: 'muted' }, `Caused at ${time(cause.at)}: ${sentence(run, cause)}`),
    ])
  }

  /** @param {number} node */
  openNode(node) {
    if (!this.#shown) return
    const { run, cursor } = this.#shown, c = conditionOf(run, node, cursor), status = statusOf(run, node, cursor)
    const room = { width: 300, ends: new Map(), peaks: greatest(run.data.parts, 'gauge') }
    const parts = [...c.parts.filter(p => !p.damage), ...damagedFiles(run, node, run.rank(cursor))]
    // A card has room for only some fields.
    const step = run.data.lines.filter(l => l.state && run.event(l.event ?? 0).node === node &&
      run.hasPassed(cursor, l.at, l.event)).at(-1)
    this.#open(`${run.name(node)} at ${time(cursor.at)}`, [
      html('p', { class: 'muted' }, [`node ${node}`, c.role, c.trouble || c.past].filter(Boolean).join(', ')),
      ...parts.map(p => drawPart(p, room)),
      !c.parts.some(p => p.text === status) && html('p', {}, status),
      step && html('h3', {}, `All fields ${step.step ? `after step ${step.step}` : `at ${time(step.at)}`}`),
      ...(step?.state ?? []).map(f => drawPart({ kind: 'field', text: f.name, content: f.value }, room)),
    ])
  }

  /**
   * @param {string} title
   * @param {import('./dom.js').Child[]} content
   */
  #open(title, content) {
    fill(this.#sheet, html('h2', {}, title), content)
    this.#sheet.togglePopover(true)
    this.#sheet.focus()
  }
}
