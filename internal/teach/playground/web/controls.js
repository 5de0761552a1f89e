// The controls that several parts of the playground have.

import { fill, html } from '../../../report/page/web/dom.js'

/**
 * @param {string} id
 * @param {string} text
 * @param {(event: MouseEvent) => unknown} onclick
 * @param {string} [look]
 */
export const button = (id, text, onclick, look = '') =>
  html('button', { type: 'button', id, class: `button ${look}`, onclick }, text)

/**
 * @param {string} id
 * @param {string} label
 */
export const chooser = (id, label) => html('select', { id, class: 'field', 'aria-label': label, title: label })

/**
 * Replaces the options of a select element. The chosen one stays, if it is among them.
 * @param {HTMLSelectElement} select
 * @param {string[][]} options values and their texts
 */
export function offer(select, options, chosen = select.value) {
  fill(select, options.map(([value, text]) => html('option', { value, selected: value === chosen }, text)))
}
