// Lets the simulator look for a run that fails, and for a smaller one. The user can stop it, and keeps what it has found.

import { count } from '../../../report/page/web/format.js'
import { Canceled } from './simulator.js'

/** @typedef {import('./simulator.js').Experiment} Experiment */

/**
 * What a shrink of an experiment removes, and how many of those it has.
 * @param {Experiment} experiment
 * @returns {[size: number, noun: string]}
 */
const sizeOf = ({ script, actions = [], plan = [] }) =>
  (script || actions.length ? [actions.length, 'action'] : [plan.length, 'fault'])

/**
 * What a shrink has achieved, as a sentence.
 * @param {Experiment} before
 * @param {Experiment} after
 * @param {boolean} isStopped
 */
function outcome(before, after, isStopped) {
  const [size, noun] = sizeOf(before), left = noun === 'action' ? after.actions?.length ?? 0 : sizeOf(after)[0]
  if (left < size) return `${isStopped ? 'Stopped while shrinking' : 'Shrunk'}: ${count(size, noun)} → ${left}.`
  if (isStopped) return `Stopped while shrinking, with ${count(size, noun)}.`
  if (size === 0) return `The run fails without any ${noun}.`
  // Each action was left out in turn, but the shrink of a plan may have run out of time.
  if (noun === 'fault') return `The shrink has found no failure with fewer than ${count(size, noun)}.`
  return size === 1 ? 'The failure needs its only action.' : `The failure needs all ${size} actions.`
}

export class Search {
  #bench
  /** Whether the user has pressed Stop. A search that gives way to another change must not replace the run first. */
  #isStopped = false

  /** @param {import('./bench.js').Bench} bench */
  constructor(bench) { this.#bench = bench }

  stop() {
    this.#isStopped = true
    this.#bench.cancelSearch()
  }

  /**
   * Tries one seed after the other, with drawn operations and faults, until a run fails. Then it shrinks that run.
   * @param {Record<string, string>} entered parameters that the run may lack; '' stands for the default
   * @returns {Promise<boolean>} whether it shows a failure
   */
  hunt(entered) {
    return this.#inTurn(async run => {
      const { scenario, mistake, linearizable, script, seed } = run
      const parameters = Object.fromEntries(Object.entries({ ...run.parameters, ...entered }).filter(([, value]) => value))
      // A start fixes the timeouts for the sake of its script, but many bugs need others.
      const drawsTuning = script && parameters.tuning === 'fixed' && !entered.tuning
      if (drawsTuning) delete parameters.tuning
      const first = BigInt.asUintN(64, BigInt(seed) + 1n)
      const found = await this.#find({ scenario, mistake, linearizable, parameters, drawn: true }, first)
      if (!found) return false
      const fails = `Seed ${found.seed} fails${drawsTuning ? ', with the default tuning in place of "fixed"' : ''}. `
      const { smallest, words } = await this.#shrink(found, fails)
      await this.#bench.run(smallest)
      this.#bench.say(fails + words)
      return true
    })
  }

  /** Shrinks the failure that is shown, and returns whether it has a result. */
  shrink() {
    return this.#inTurn(async run => {
      const { smallest, words } = await this.#shrink(run, '')
      if (smallest !== run) await this.#bench.run(smallest, { change: 'removal' })
      this.#bench.say(words)
      return true
    })
  }

  /** @param {(run: Experiment) => Promise<boolean>} work gets the experiment that is shown when its turn has come */
  async #inTurn(work) {
    let hasResult = false
    await this.#bench.inTurn(async () => {
      this.#isStopped = false
      if (this.#bench.now) hasResult = await work(this.#bench.now.run)
    })
    return hasResult
  }

  /**
   * Returns the first run that fails, unless the user stops the search before.
   * @param {Omit<Experiment, 'seed'>} experiment
   * @param {bigint} first seed
   */
  async #find(experiment, first) {
    let seed = first
    const tried = () => count(Number(BigInt.asUintN(64, seed - first)), 'run')
    this.#bench.say('Searching…')
    try {
      return await this.#bench.search(async simulator => {
        for (;;) {
          const answer = await simulator.ask({ hunt: { ...experiment, seed } })
          if (answer.failed) return answer.run
          seed = BigInt(answer.next)
          this.#bench.say(`No failure in ${tried()} so far…`)
        }
      })
    } catch (error) {
      if (!this.#isStopped) throw error
      this.#bench.say(`Stopped after ${tried()} without a failure.`)
      return undefined
    }
  }

  /**
   * Returns the smallest run that fails like another, and a sentence about it.
   * @param {Experiment} failure
   * @param {string} preface comes before what the page says meanwhile
   */
  async #shrink(failure, preface) {
    let smallest = failure
    const keep = (/** @type {import('./simulator.js').Answer} */ { run }) => {
      smallest = run
      this.#bench.say(`${preface}Looking for a smaller run: ${count(...sizeOf(run))} left so far…`)
    }
    this.#bench.say(`${preface}Looking for a smaller run…`)
    try {
      // Each smaller run comes as an unfinished answer, so the last answer has nothing new.
      await this.#bench.search(simulator => simulator.ask({ shrink: failure }, keep))
    } catch (error) {
      if (!(error instanceof Canceled)) return { smallest, words: `The shrink has failed: ${error instanceof Error ? error.message : error}` }
      if (!this.#isStopped) throw error
    }
    return { smallest, words: outcome(failure, smallest, this.#isStopped) }
  }
}
