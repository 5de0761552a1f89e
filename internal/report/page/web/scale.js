// The scale of the timeline. A list of steps and the failure of a service have bursts between long gaps, so there
// each time of a step gets the same room.

import { ticks } from './format.js'
import { countWhile } from './run.js'

export class Scale {
  /** Times at equal distances, from 0 to the end. */
  #knots

  /** @param {import('./run.js').Run} [run] */
  constructor(run) {
    const isUneven = (run?.data.listed || (run?.data.violation && run.data.service)) && !run.measured
    const steps = isUneven ? run.data.lines.map(l => Math.min(l.at, run.end)) : []
    this.#knots = [...new Set([0, ...steps, run?.end ?? 1])].sort((a, b) => a - b)
  }

  /**
   * The place of a time, from 0 to 1.
   * @param {number} at
   */
  shareOf(at) {
    const knots = this.#knots, i = Math.max(0, countWhile(knots, knot => knot <= at) - 1), last = knots.length - 1
    return i === last ? 1 : (i + (at - knots[i]) / (knots[i + 1] - knots[i])) / last
  }

  /** @param {number} share */
  timeAt(share) {
    const knots = this.#knots, place = Math.max(0, Math.min(1, share)) * (knots.length - 1)
    const i = Math.min(Math.floor(place), knots.length - 2)
    return knots[i] + (place - i) * (knots[i + 1] - knots[i])
  }

  /**
   * The times that have a label.
   * @param {number} wanted roughly how many
   */
  ticks(wanted) {
    const knots = this.#knots, every = Math.ceil(knots.length / wanted)
    return knots.length > 2 ? knots.filter((_, i) => i % every === 0) : ticks(0, knots[1], wanted).filter(at => at <= knots[1])
  }
}
