// Draws the sketch of a server: cells, gauges and text.

import { html } from './dom.js'
import { number } from './format.js'
import { widthOf } from './shapes.js'

/**
 * @typedef {import('./run.js').Part} Part
 * @typedef {import('./run.js').Cell} Cell
 * @typedef {object} Room what the sketches of all servers have in common
 * @property {number} width in pixels
 * @property {Map<string, number>} ends the last index of the longest log, by its label
 * @property {Map<string, number>} peaks the highest value of a gauge in the run, by its label
 */

/** @param {Cell} cell */
export function drawCell({ t, l, c = 0, d }) {
  return html('span', { class: `cell ${l ?? 'solid'}`, style: `--color: var(--series-${Math.max(0, c - 1) % 6})`,
    title: d }, t)
}

/**
 * The greatest value of the parts of one kind, by their labels.
 * @param {Part[]} parts
 * @param {string} kind
 */
export function greatest(parts, kind) {
  const values = /** @type {Map<string, number>} */ (new Map())
  for (const p of parts) if (p.kind === kind) values.set(p.text, Math.max(values.get(p.text) ?? 0, p.value ?? 0))
  return values
}

/**
 * Entries with one index are below each other on all servers, unless a log is too far behind for that.
 * @param {Part} log
 * @param {Room} room
 */
function logCells({ text, cells = [], value: last = 0 }, room) {
  const length = Math.max(3, Math.min(8, Math.floor((room.width - widthOf(text, 12) - 8) / 18)))
  const end = Math.max(length, Math.min(room.ends.get(text) ?? 0, last + length - 2))
  return Array.from({ length }, (_, i) => {
    const index = end - length + 1 + i, cell = cells[cells.length - 1 - (last - index)]
    return drawCell(cell ? { ...cell, d: [`entry ${index}`, cell.d].filter(Boolean).join(': ') } : { l: 'empty' })
  })
}

/**
 * A file as a bar, on which the writes that are torn or lost stand out. What the file lacks of them is hollow.
 * @param {import('./run.js').Damage} damage
 */
function drawDamage({ file, text, size, writes = [] }) {
  const whole = writes.reduce((end, [, to]) => Math.max(end, to), size)
  /** @type {(look: string, from: number, to: number) => HTMLElement | false} */
  const piece = (look, from, to) => to > from &&
    html('span', { class: look, style: `right: ${100 - (100 * to) / whole}%; width: ${(100 * (to - from)) / whole}%` })
  const pieces = writes.flatMap(([from, to]) => [piece('hit', from, Math.min(to, size)), piece('gone', Math.max(from, size), to)])
  return html('span', { class: 'file' }, html('b', {}, file.split(/(?<=\/)/).flatMap(name => [name, html('wbr')])),
    whole > 0 && html('span', { class: 'bytes' }, piece('kept', 0, size), pieces), text)
}

/**
 * @param {Part} part
 * @param {Room} room
 * @param {boolean} changed whether the last event of the server has changed it
 */
export function drawPart(part, room, changed = false) {
  if (part.damage) return drawDamage(part.damage)
  const { kind, text, content, cells = [], value = 0 } = part, label = text && html('span', { class: 'label' }, text)
  const look = { class: `part ${kind} ${changed ? 'changed' : ''}` }
  switch (kind) {
    case 'log': return html('span', look, label, logCells(part, room))
    case 'row': return html('span', look, label, cells.map(drawCell))
    case 'field': return html('span', { class: `part entry ${changed ? 'changed' : ''}` }, label,
      html('span', { class: 'content' }, content))
    case 'gauge': {
      const share = Math.min(1, value / (part.most || room.peaks.get(text) || 1))
      return html('span', look, label,
        html('span', { class: `meter ${share >= 0.8 && value > 1 ? 'full' : ''}`, style: `--share: ${share}` }),
        html('span', { class: 'amount' }, number(value) + (part.most ? `/${number(part.most)}` : '')))
    }
    default: return html('span', { class: `words ${kind} ${changed ? 'changed' : ''}` }, text)
  }
}
