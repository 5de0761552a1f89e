// The table of the clients' operations.

import { fill, html } from './dom.js'
import { shareStop } from './focus.js'
import { count, number, time } from './format.js'
import { countWhile } from './run.js'
import { answer } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 */

const PAGE = 100

export class Operations {
  #body = html('tbody')
  #scroller = html('div', { class: 'scroller' }, html('table', {}, html('thead', {}, html('tr', {},
    ['Began', 'Client', 'Operation', 'Took'].map(name => html('th', { scope: 'col' }, name)))), this.#body))
  #footer = html('div', { class: 'key', 'data-repeats': true })
  element = html('div', { class: 'operations' }, this.#scroller, this.#footer)
  /** @type {Run | undefined} */
  #run
  #first = -1
  #select

  /** @param {(id: number) => void} select */
  constructor(select) {
    this.#select = select
    shareStop(this.#body, 'button')
  }

  /** @param {Run} run */
  show(run) {
    this.#run = run
    this.#turnTo(0)
  }

  /** @param {number} first the index of the first operation of a page */
  #turnTo(first) {
    const run = this.#run
    if (!run) return
    const { operations, orders } = run.data
    this.#first = first
    fill(this.#body, operations.slice(first, first + PAGE).map(o => {
      const call = run.event(o.call)
      return html('tr', { class: o.wrong ? 'wrong' : o.outcome },
        html('td', {}, time(call.at)), html('td', {}, run.name(call.node)),
        html('td', {}, html('button', { type: 'button', onclick: () => this.#select(o.return || o.call) }, answer(o)),
          (o.wrong || o.evidence) &&
            html('span', { class: `badge ${o.wrong ? 'bad' : ''}` }, o.wrong ? 'wrong' : 'evidence')),
        html('td', {}, o.return ? time(run.event(o.return).at - call.at) : '–'))
    }))
    const paged = operations.length > PAGE
    /** @type {(name: string, to: number) => HTMLElement | false} */
    const turn = (name, to) => paged && html('button', {
      type: 'button', class: 'button', disabled: to < 0 || to >= operations.length,
      onclick: () => {
        this.#turnTo(to)
        this.#body.querySelector('button')?.focus()
      },
    }, name)
    const range = paged ? `${number(first + 1)} to ${number(Math.min(first + PAGE, operations.length))} of ` : ''
    fill(this.#footer, html('span', { class: 'muted' }, range + count(operations.length, 'operation')),
      turn('Earlier', first - PAGE), turn('Later', first + PAGE),
      orders && html('button',
        { type: 'button', class: 'button', id: 'orders', onclick: () => this.#openOrders(orders) },
        'Possible orders'))
  }

  /** @param {string} page of the checker */
  #openOrders(page) {
    const title = 'Orders of the operations that the checker has tried'
    const dialog = html('dialog', { class: 'orders', 'aria-label': title, onclose: () => dialog.remove() },
      html('form', { method: 'dialog' }, html('h2', {}, title), html('button', { class: 'button' }, 'Close')),
      html('iframe', { title, srcdoc: page }))
    this.element.append(dialog)
    dialog.showModal()
  }

  /** @param {Cursor} cursor */
  update(cursor) {
    const run = this.#run
    if (!run) return
    const { operations } = run.data, chosen = run.operations.get(cursor.event)
    const index = chosen ? operations.indexOf(chosen) :
      countWhile(operations, o => run.event(o.call).at <= cursor.at) - 1
    const first = Math.floor(Math.max(0, index) / PAGE) * PAGE
    if (first !== this.#first) this.#turnTo(first)
    const rows = [...this.#body.rows], row = rows[index - first], box = this.#scroller
    for (const other of rows) other.classList.toggle('current', other === row)
    if (row && (row.offsetTop < box.scrollTop + 30 || row.offsetTop > box.scrollTop + box.clientHeight - 30)) {
      box.scrollTop = row.offsetTop - box.clientHeight / 2
    }
  }
}
