// The whole run, with its faults and the cursor.

import { fill, html, onResize, svg } from './dom.js'
import { shareStop } from './focus.js'
import { time } from './format.js'
import { Scale } from './scale.js'
import { widthOf } from './shapes.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 */

const EDGE = 10, TRACK = 16, AXIS = 25, HEIGHT = 42, MOST_ROWS = 3, NARROW_TRACK = 12

/**
 * The faults of a run in order. A server that exits whenever it starts is down for one period.
 * @param {Run} run
 */
function troublesOf(run) {
  const troubles = [], lastDown = /** @type {Map<number, import('./run.js').Span>} */ (new Map())
  for (const span of run.spans.filter(s => s.kind !== 'role').map(s => ({ ...s }))) {
    const before = span.kind === 'down' && lastDown.get(span.node)
    if (before && before.ended === span.began) {
      before.ended = span.ended
      continue
    }
    if (span.kind === 'down') lastDown.set(span.node, span)
    troubles.push(span)
  }
  return troubles.sort((a, b) => a.began - b.began)
}

/**
 * Gives faults that overlap rows of their own, so that no name stands in the bar of another. The last row takes the rest.
 * @param {import('./run.js').Span[]} troubles
 */
function rowsOf(troubles) {
  /** @type {import('./run.js').Span[][]} */
  const rows = []
  for (const span of troubles) {
    const free = rows.find(row => row.every(other => other.ended <= span.began))
    if (free) free.push(span)
    else if (rows.length < MOST_ROWS) rows.push([span])
    else rows[MOST_ROWS - 1].push(span)
  }
  return rows
}

export class Timeline {
  #thumb = svg('g', { class: 'thumb', role: 'slider', tabindex: 0, 'aria-label': 'Time', 'aria-valuemin': 0 },
    svg('path', { d: `M0 0V${AXIS}` }), svg('circle', { cy: AXIS, r: 5.5 }))
  #scale = svg('g', { class: 'scale' })
  #layer = svg('g')
  #picture = svg('svg', { id: 'overview', height: HEIGHT, role: 'group', 'aria-label': 'Timeline' },
    this.#scale, this.#thumb, this.#layer)
  element = html('div', { class: 'timeline' }, this.#picture)
  /** @type {Run | undefined} */
  #run
  #times = new Scale()
  #at = 0
  #emit

  /**
   * @param {(at: number) => void} seek
   * @param {import('./viewer.js').Emit} emit
   */
  constructor(seek, emit) {
    this.#emit = emit
    onResize(this.element, () => this.#draw())
    shareStop(this.#layer, '[tabindex]')
    for (const grip of [this.#scale, this.#thumb]) {
      grip.onpointerdown = event => {
        grip.setPointerCapture(event.pointerId)
        seek(this.#timeAt(event.clientX))
      }
      grip.onpointermove = event => grip.hasPointerCapture(event.pointerId) && seek(this.#timeAt(event.clientX))
    }
    this.#thumb.onkeydown = key => {
      const shares = /** @type {Record<string, number>} */ ({
        ArrowLeft: -0.01, ArrowDown: -0.01, ArrowRight: 0.01, ArrowUp: 0.01, PageDown: -0.1, PageUp: 0.1, Home: -1,
          End: 1,
      })
      if (!shares[key.key] || key.altKey) return
      key.preventDefault()
      seek(this.#times.timeAt(this.#times.shareOf(this.#at) + shares[key.key]))
    }
  }

  get #width() { return Math.max(1, this.element.clientWidth - 2 * EDGE) }
  #x = (/** @type {number} */ at) => EDGE + this.#times.shareOf(at) * this.#width
  #timeAt = (/** @type {number} */ clientX) =>
    this.#times.timeAt((clientX - this.#picture.getBoundingClientRect().left - EDGE) / this.#width)

  /** @param {Run} run */
  show(run) {
    this.#run = run
    this.#times = new Scale(run)
    this.#draw()
  }

  /**
   * The bar and the name of each fault in a row.
   * @param {Run} run
   * @param {import('./run.js').Span[]} troubles
   * @param {{top: number, height: number}} place
   */
  #drawRow(run, troubles, { top, height }) {
    const x = this.#x
    // Of those that begin at nearly the same time, or inside an earlier bar, the first has the name.
    let taken = -Infinity
    const isClear = (/** @type {import('./run.js').Span} */ s, /** @type {number} */ i) =>
      troubles.slice(0, i).every(other => other.ended <= s.began)
    const named = troubles.filter((s, i) => isClear(s, i) && x(s.began) > taken + 30 && (taken = x(s.began)))
    return troubles.map(s => {
      const i = named.indexOf(s), left = x(s.began), right = Math.max(left + 3, x(s.ended)), next = named[i + 1]
      const text = s.kind === 'fault' ? s.text : `${run.name(s.node)} is ${s.kind === 'down' ? 'down' : 'paused'}`
      // A name runs on until the next fault. The first one may stand before its bar instead.
      const after = x(next?.began ?? run.end) - left, before = i === 0 && left - EDGE > after && right - left < 200
      // The end of the bar shall not cross the name, if there is room behind it.
      const width = right - left, needed = widthOf(text, 11) + 8
      const inset = width < 24 || (width < needed && width + needed <= after) ? width + 4 : 4
      const room = i < 0 ? 0 : before ? left - EDGE - 4 : after - inset - 4
      const word = s.kind === 'fault' ? text.split(/[ :]/)[0] : text.split(' ').at(-1)
      const name = [text, word].find(words => words && widthOf(words, 11) <= room)
      return [
        svg('rect', { class: 'trouble', x: left, y: top, width: right - left, height, rx: 3 },
          svg('title', {}, text)),
        name && svg('text', {
          class: 'name', x: before ? left - 4 : left + inset, y: top + height / 2 + 4, 'text-anchor': before ? 'end' : 'start',
        }, name),
      ]
    })
  }

  #draw() {
    const run = this.#run, x = this.#x
    if (!run) return
    // Further rows stand above the first, so that all else keeps its place.
    const rows = rowsOf(troublesOf(run)), height = rows.length > 1 ? NARROW_TRACK : TRACK
    const topOf = (/** @type {number} */ row) => (rows.length > 1 ? AXIS - 4 - (row + 1) * (height + 1) : 1)
    const bars = rows.flatMap((row, i) => this.#drawRow(run, row, { top: topOf(i), height }))
    const above = Math.max(0, -topOf(rows.length - 1))
    this.#picture.style.marginTop = `${above}px`
    const marks = (/** @type {number[]} */ times) =>
      [...new Set(times.map(at => `M${Math.round(x(at))} ${AXIS}h0`))].join('')
    const { lines, operations, violation } = run.data
    const steps = [...lines.map(l => l.at), ...(violation ? [] : operations.map(o => run.event(o.call).at))]
    const wrong = lines.find(l => l.violation)
    fill(this.#scale,
      svg('rect', { class: 'area', y: -above, width: '100%', height: HEIGHT + above }), bars.map(b => b[0]), bars.map(b => b[1]),
      svg('path', { class: 'axis', d: `M${x(0)} ${AXIS}H${x(run.end)}` }),
      this.#times.ticks(this.#width / 90).map(at => svg('text', {
        x: x(at), y: HEIGHT - 1, 'text-anchor': at === 0 ? 'start' : x(at) > this.#width - 14 ? 'end' : 'middle',
      }, time(at))),
      svg('path', { class: 'step', d: marks(steps) }),
      svg('path', { class: 'step bug', d: marks(lines.filter(l => l.mark === 'bug').map(l => l.at)) }),
      wrong && svg('path', { class: 'step wrong', d: marks([wrong.at]) }))
    this.#thumb.setAttribute('aria-valuemax', String(run.end))
    this.update({ at: this.#at, event: 0 })
    fill(this.#layer)
    this.#emit('timeline', { layer: this.#layer, x, timeAt: this.#timeAt })
  }

  /** @param {Cursor} cursor */
  update({ at }) {
    this.#at = at
    this.#thumb.setAttribute('transform', `translate(${this.#x(at)})`)
    this.#thumb.setAttribute('aria-valuenow', String(Math.round(at)))
    this.#thumb.setAttribute('aria-valuetext', time(at))
  }
}
