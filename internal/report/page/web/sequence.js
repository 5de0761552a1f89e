// The sequence diagram. It draws only the rows that can be seen, so a long run is no slower than a short one.

import { fill, html, legend, onResize, svg } from './dom.js'
import { countLines, drawLifelines, drawRow, drawWait } from './marks.js'
import { isArrow, isInner, Rows } from './rows.js'
import { cross, widthOf, wrap } from './shapes.js'
import { sentence } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 */

const GUTTER = 82, WIDEST_NAME = 160, AHEAD = 200

export class Sequence {
  #lanes = html('div', { class: 'lanes' })
  #diagram = svg('svg', {
    id: 'diagram', role: 'img',
      'aria-label': 'Messages between the nodes, from top to bottom. The steps say the same in words.',
  })
  #paper = html('div', { class: 'paper' }, this.#diagram)
  #scroller = html('div', { class: 'scroller', tabindex: 0, role: 'group', 'aria-label': 'Sequence diagram' },
    this.#lanes, this.#paper)
  #legend = html('div', { class: 'key' })
  element = html('div', { class: 'sequence' }, this.#scroller, this.#legend)

  #level = html('select', { class: 'field', 'aria-label': 'Events to show', onchange: () => this.#layOut(true) },
    html('option', { value: 'story' }, 'Key events'), html('option', { value: 'messages' }, 'All messages'),
    html('option', { value: 'all' }, 'With timers, disks'))
  search = html('input', { class: 'field', type: 'search', placeholder: 'Find', 'aria-label': 'Find an event' })
  tools = html('div', { class: 'tools' }, this.#level, this.search)

  /** @type {Run | undefined} */
  #run
  /** @type {import('./marks.js').Sheet | undefined} */
  #sheet
  /** @type {Set<number>} */
  #opened = new Set()
  /** @type {Cursor} */
  #cursor = { at: 0, event: 0 }

  /** @param {(id: number) => void} select */
  constructor(select) {
    onResize(this.#scroller, () => this.#layOut(true))
    this.#scroller.onscroll = () => this.#draw()
    this.#diagram.onclick = click => {
      const { event, fold } = /** @type {Element} */ (click.target).closest('g')?.dataset ?? {}
      if (event) return select(+event)
      const row = fold ? this.#sheet?.rows.all.find(r => r.gap?.hidden[0]?.id === +fold) : undefined
      for (const e of row?.gap?.hidden ?? []) this.#opened.add(e.id)
      if (row) this.#layOut(false)
    }
    this.search.oninput = () => this.search.setCustomValidity('')
    this.search.onkeydown = key => {
      if (key.key !== 'Enter' || !this.search.value) return
      const found = this.#find(this.search.value.toLowerCase())
      this.search.setCustomValidity(found ? '' : 'No event has this text.')
      if (found) select(found.id)
      else this.search.reportValidity()
    }
  }

  /** The events that have rows. */
  get events() { return this.#sheet?.rows.events ?? [] }

  /** @param {Run} run */
  show(run) {
    this.#run = run
    this.#opened.clear()
    this.#cursor = { at: 0, event: 0 }
    fill(this.#legend, drawLegend(run))
    this.#layOut(false)
    this.#scroller.scrollTop = 0
  }

  /** @param {Cursor} cursor */
  update(cursor) {
    this.#cursor = cursor
    if (cursor.event && !this.#sheet?.rows.byEvent.has(cursor.event)) {
      this.#opened.add(cursor.event)
      this.#layOut(false)
    }
    this.#reveal()
    this.#draw()
  }

  /**
   * The next event with a text.
   * @param {string} wanted
   */
  #find(wanted) {
    const run = this.#run, start = (run?.rank(this.#cursor) ?? 0) + 1
    return run && [...run.sorted.slice(start), ...run.sorted.slice(0, start)].find(e =>
      (!isInner(e) || this.#sheet?.rows.byEvent.has(e.id)) && sentence(run, e).toLowerCase().includes(wanted))
  }

  /** @param {boolean} reveal */
  #layOut(reveal) {
    const run = this.#run
    if (!run) return
    const room = Math.max(200, this.#scroller.clientWidth - GUTTER - 4)
    const level = /** @type {import('./rows.js').Level} */ (this.#level.value)
    const rows = new Rows(run, level, this.#opened, e => countLines(run, e, { left: 0, right: room }))
    // Nodes without a part in the events have no lane, unless there is room for all.
    const involved = new Set([...rows.byEvent.keys()].map(id => run.event(id))
      .flatMap(e => (isArrow(e) ? [e.node, e.peer] : [e.node])))
    const least = Math.min(84, Math.max(40, ...run.nodes.map(n => widthOf(n.name, 11, 600) + 4)))
    const few = run.servers.length * least < room * 0.75
    const lanes = run.nodes.filter(n => involved.has(n.id) || (few && run.servers.includes(n)))
    // Names that are wider than a lane take turns on two lines.
    const widest = Math.min(WIDEST_NAME, Math.max(0, ...lanes.map(n => widthOf(n.name, 11, 600) + 4)))
    const lane = Math.max(32, widest / 2, room / Math.max(1, lanes.length)), right = GUTTER + lane * lanes.length
    const xs = new Map(lanes.map((n, i) => [n.id, Math.round(GUTTER + (i + 0.5) * lane) + 0.5]))
    this.#sheet = { run, rows, xs, left: GUTTER, right: Math.max(right, GUTTER + room) }
    this.#lanes.style.cssText = `padding-left: ${GUTTER}px; width: ${this.#sheet.right + 4}px; --lane: ${lane}px;
      --widest: ${WIDEST_NAME}px; --lines: ${Math.max(1, ...lanes.map(n => wrap(n.name, WIDEST_NAME, 11, 600).length))}`
    this.#lanes.classList.toggle('staggered', widest > lane)
    fill(this.#lanes, lanes.map(n => html('span', { title: n.name, class: n.client ? 'client' : '' },
      html('b', {}, n.name))))
    // Browsers can't lay out more than some millions of pixels, so a very long diagram scrolls faster than its bar.
    this.#paper.style.cssText = `width: ${this.#sheet.right}px; height: ${Math.min(rows.height, 1e7)}px`
    if (reveal) this.#reveal()
    this.#draw()
  }

  /** How many pixels of the diagram one pixel of scrolling moves. */
  get #gear() {
    const height = this.#sheet?.rows.height ?? 0, visible = this.#scroller.clientHeight
    return height > 1e7 ? (height - visible) / (1e7 - visible) : 1
  }

  #cursorY() {
    const rows = this.#sheet?.rows
    return rows?.byEvent.get(this.#cursor.event)?.y ?? rows?.yAfter(this.#cursor.at) ?? 0
  }

  #reveal() {
    const box = this.#scroller, y = this.#cursorY(), visible = box.clientHeight - this.#lanes.offsetHeight
    const top = box.scrollTop * this.#gear, margin = Math.min(64, visible / 3)
    if (y < top + margin / 2) box.scrollTop = (y - margin / 2) / this.#gear
    else if (y > top + visible - margin) box.scrollTop = (y - visible + margin) / this.#gear
    const x = this.#sheet?.xs.get(this.#run?.event(this.#cursor.event)?.node ?? 0)
    if (x && (x < box.scrollLeft + 20 || x > box.scrollLeft + box.clientWidth - 20)) {
      box.scrollLeft = x - box.clientWidth / 2
    }
  }

  #draw() {
    const sheet = this.#sheet, box = this.#scroller
    if (!sheet || !box.clientHeight) return
    const { rows, right } = sheet, chosen = rows.byEvent.get(this.#cursor.event), y = this.#cursorY()
    const visible = Math.max(0, box.clientHeight - this.#lanes.offsetHeight)
    // Until it is replaced, the drawing of a longer diagram keeps the box scrolled beyond the end of this one.
    const offset = Math.min(box.scrollTop, Math.max(0, rows.height - visible))
    const scrolled = offset * this.#gear, top = Math.max(0, scrolled - AHEAD)
    const bottom = Math.min(Math.max(rows.height, visible), scrolled + visible + AHEAD)
    this.#diagram.setAttribute('viewBox', `0 ${top} ${right} ${bottom - top}`)
    this.#diagram.style.cssText =
      `top: ${offset - (scrolled - top)}px; width: ${right}px; height: ${bottom - top}px`
    const marks = rows.between(top, bottom).map(row => {
      const mark = drawRow(sheet, row)
      mark.classList.toggle('current', row === chosen)
      return mark
    })
    fill(this.#diagram,
      chosen && svg('rect', { class: 'cursor', x: 0, y, width: right, height: chosen.height }),
      drawLifelines(sheet, top, bottom), rows.between(top, bottom).map(row => drawWait(sheet, row)), marks,
      !chosen && svg('path', { class: 'cursor', d: `M0 ${y}H${right}` }))
  }
}

/** @param {Run} run */
function drawLegend(run) {
  const has = (/** @type {string} */ kind) => [...run.spans, ...run.isolations].some(s => s.kind === kind)
  /** @type {(kind: string, meaning: string) => [SVGElement, string][]} */
  const bar = (kind, meaning) => (has(kind) || (kind === 'waits' && run.operations.size) ?
    [[svg('rect', { class: `bar ${kind}`, x: 5, y: -1, width: 8, height: 12, rx: 2 }), meaning]] : [])
  const role = run.spans.find(s => s.kind === 'role')?.text.split(' ')[0] ?? ''
  const roles = run.spans.every(s => s.kind !== 'role' || s.text.startsWith(role)) ? role : 'has a role'
  const list = legend([
    ...bar('role', roles), ...bar('waits', 'operation'), ...bar('isolated', 'cut off'), ...bar('down', 'down'),
    ...bar('pause', 'paused'),
    [svg('g', { class: 'fault' }, svg('path', { d: 'M0 5h9' + cross({ x: 13, y: 5 }) })), 'lost'],
    [svg('path', { class: 'wait', d: 'M3 0h6v10' }), 'sent earlier'],
  ])
  for (const p of run.data.parts) if (p.kind === 'notation') list.append(html('li', {}, p.text))
  return list
}
