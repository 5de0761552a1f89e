// The viewer of runs. This is its frame and its interface; the panels follow.

import { fill, html } from './dom.js'

/**
 * @typedef {{at: number, event: number}} Cursor the time in ns, and the ID of the chosen event or 0
 * @typedef {object} Events
 * @property {Cursor} cursor
 * @property {{index: number}} run another of the runs is shown
 * @property {{node: number, element: Element}} node
 * @property {{from: number, to: number, element: Element}} link
 * @property {{send: number, from: number, to: number, name: string, element: Element}} message
 * @property {{layer: SVGGElement, x: (at: number) => number, timeAt: (clientX: number) => number}} timeline
 */

export class Viewer {
  slots = { header: html('div'), side: html('div'), tools: html('div') }
  /** @type {Cursor} */
  cursor = { at: 0, event: 0 }
  #events = new EventTarget()
  #title = html('h1')

  /**
   * @param {HTMLElement} parent
   * @param {{heading?: boolean, interactive?: boolean}} options
   */
  constructor(parent, { heading = true } = {}) {
    fill(parent, html('header', {}, heading && this.#title, this.slots.header),
      html('main', {}, this.slots.side, this.slots.tools))
  }

  /**
   * @param {any[]} runs as page.Data returns them
   * @param {{names?: string[], at?: number}} options
   */
  show(runs, { at = 0 } = {}) {
    this.#title.textContent = runs[0].title
    this.seek(at)
  }

  /** @param {number} at */
  seek(at) {
    this.cursor = { at, event: 0 }
    this.#events.dispatchEvent(new CustomEvent('cursor', { detail: this.cursor }))
  }

  /**
   * @template {keyof Events} K
   * @param {K} name
   * @param {(detail: Events[K]) => void} listener
   */
  on(name, listener) {
    this.#events.addEventListener(name, event => listener(/** @type {CustomEvent} */ (event).detail))
  }
}
