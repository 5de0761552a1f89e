// Decides which events the sequence diagram shows, and where.

import { countWhile } from './run.js'
import { isRequest } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').RunEvent} RunEvent
 * @typedef {'story' | 'messages' | 'all'} Level
 *
 * @typedef {object} Row one event, a gap that stands for events that are left out, or the verdict
 * @property {number} y of its top
 * @property {number} height
 * @property {number} at
 * @property {number} [lines] of its label
 * @property {RunEvent} [event]
 * @property {RunEvent[]} [packets] that it stands for, of which its event is the last
 * @property {RunEvent[]} [losses] of the same message to further nodes
 * @property {number} [step] the number of the step whose first row it is
 * @property {{hidden: RunEvent[], lasts: number}} [gap]
 */

/** The height of each further line of a label. */
export const LINE = 14

const LONG = 50e6 // ns without a row, which is a gap however long the run is

// Only so many labels are measured, and may have several lines.
const MOST_MEASURED = 2000

/** These events show how a node works, and not what happens between nodes. */
const inner = new Set(['timer', 'disk', 'point', 'call'])

/** @param {RunEvent} e */
export const isInner = e => inner.has(e.kind) || e.kind === 'send'

/**
 * Whether an event is drawn as an arrow between its node and its peer. A note with a peer is a statement of SQL.
 * @param {RunEvent} e
 */
export const isArrow = e => (['deliver', 'drop', 'note'].includes(e.kind) || isRequest(e)) &&
  e.peer > 0 && e.peer !== e.node

/**
 * Single packets between two programs say little, so the key events have one row for those that follow each other.
 * @type {(a: RunEvent, b: RunEvent) => boolean}
 */
const areOneExchange = (a, b) => [a, b].every(e => e.kind === 'deliver' && e.name === 'Segment') &&
  ((a.node === b.node && a.peer === b.peer) || (a.node === b.peer && a.peer === b.node))

/**
 * Whether two events are losses of what one step sends to several nodes.
 * @type {(run: Run, a: RunEvent, b: RunEvent) => boolean}
 */
const areOneLoss = (run, a, b) => [a, b].every(e => e.kind === 'drop' && e.cause && isArrow(e)) && a.at === b.at &&
  a.peer === b.peer && a.name === b.name && a.detail === b.detail && run.event(a.cause).cause === run.event(b.cause).cause

export class Rows {
  /** @type {Row[]} */
  all = []
  /** @type {Map<number, Row>} */
  byEvent = new Map()
  /** The events that have rows, from top to bottom. @type {RunEvent[]} */
  events = []
  height = 8
  #run

  /**
   * @param {Run} run
   * @param {Level} level
   * @param {Set<number>} opened the IDs of events that are shown at any level
   * @param {(e?: RunEvent) => number} countLines of the label of an event, or of the verdict
   */
  constructor(run, level, opened, countLines) {
    this.#run = run
    /** @type {RunEvent[]} */
    let hidden = []
    let last = 0
    const gap = (/** @type {number} */ until) => {
      const lasts = until - last
      const long = lasts > Math.max(Math.min(run.end / 50, LONG), run.latency * 10)
      if (hidden.length > 20 || long) this.#add({ at: last, height: 22, gap: { hidden, lasts } })
      hidden = []
    }
    // A timer without a name only ends a wait, and is shown if nothing else would show its step.
    const isTold = (/** @type {RunEvent} */ e) => e.kind !== 'send' && run.lineOf.has(e.id) &&
      (e.kind !== 'timer' || e.name || run.lineOf.get(e.id)?.events?.length === 1)
    const numbered = new Set()
    for (const e of run.sorted) {
      const isShown = !isInner(e) && (level === 'messages' || run.story.has(e.id))
      const inLevel = level === 'all' ? e.kind !== 'send' : isShown || isTold(e)
      if (!inLevel && !opened.has(e.id)) {
        if (!isInner(e)) hidden.push(e)
        continue
      }
      gap(e.at)
      last = e.at
      const before = this.all.at(-1), previous = before?.event
      if (level === 'story' && before && previous && !opened.has(previous.id) && !opened.has(e.id) &&
        areOneExchange(previous, e) && !run.isWrong(e.id)) {
        this.byEvent.delete(previous.id)
        this.byEvent.set(e.id, Object.assign(before, { at: e.at, event: e, packets: before.packets ?? [previous] }))
        before.packets?.push(e)
        this.events[this.events.length - 1] = e
        continue
      }
      if (before && previous && areOneLoss(run, previous, e)) {
        before.losses = [...before.losses ?? [], e]
        this.byEvent.set(e.id, before)
        continue
      }
      const number = run.lineOf.get(e.id)?.step, step = numbered.has(number) ? undefined : number
      numbered.add(number)
      const lines = this.events.length < MOST_MEASURED && e.name !== 'Segment' ? countLines(e) : 1
      const height = (isArrow(e) ? 27 : 25) + (lines - 1) * LINE
      this.byEvent.set(e.id, this.#add({ at: e.at, height, lines, step, event: e }))
      this.events.push(e)
    }
    gap(run.end)
    const told = run.wrong || this.events.some(e => e.kind === 'violation')
    if (run.data.violation && !told) {
      const lines = countLines()
      this.#add({ at: run.end, height: 25 + (lines - 1) * LINE, lines })
    }
    this.height += 8
  }

  /** @param {Omit<Row, 'y'>} row */
  #add(row) {
    this.all.push({ ...row, y: this.height })
    this.height += row.height
    return this.all[this.all.length - 1]
  }

  /**
   * The place of a time: that of the first event that is not earlier, or that of the gap which it is in.
   * @param {number} at
   */
  yAt(at) {
    const i = countWhile(this.all, row => row.at < at), row = this.all[i], before = this.all[i - 1]
    if (before?.gap && at < before.at + before.gap.lasts) return before.y + before.height / 2
    return row ? row.y + (row.at === at ? row.height / 2 : 0) : this.height
  }

  /**
   * The place of an event, which need not have a row. Without one, it is that of its time.
   * @param {number} at
   * @param {number} [id]
   */
  yOf(at, id) {
    const { ranks } = this.#run
    const last = id && this.events[countWhile(this.events, e => ranks[e.id] <= ranks[id]) - 1]
    const row = last && last.at === at && this.byEvent.get(last.id)
    return row ? row.y + (last.id === id ? row.height / 2 : row.height - 4) : this.yAt(at)
  }

  /**
   * The place between the events up to a time and the later ones.
   * @param {number} at
   */
  yAfter(at) {
    const row = this.all[countWhile(this.all, r => r.at <= at) - 1]
    return row ? row.y + (row.gap && at === row.at ? 0 : row.height) : 1
  }

  /**
   * The rows between two places.
   * @param {number} top
   * @param {number} bottom
   */
  between(top, bottom) {
    return this.all.slice(countWhile(this.all, r => r.y + r.height < top), countWhile(this.all, r => r.y <= bottom))
  }
}
