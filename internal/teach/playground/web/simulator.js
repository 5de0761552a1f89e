// Asks the simulator, which runs in a worker. The types are those of package playground.

import { parse, stringify } from './exact.js'

/**
 * @typedef {number | bigint} Seed
 * @typedef {{at: string, do: string, node?: number, peer?: number, client?: number, operation?: string,
 *   value?: string, message?: string, sent?: string, skip?: number}} Action
 * @typedef {{at?: string, for?: string, fault: string}} Fault
 * @typedef {{scenario: string, parameters?: Record<string, string>, mistake?: string, seed: Seed, plan?: Fault[],
 *   drawn?: boolean, script?: {requests?: Action[], noCheckQuorum?: boolean, claimOf?: string},
 *   actions?: Action[], linearizable?: boolean}} Experiment
 * @typedef {{clients: number[] | null, servers: number[] | null,
 *   operations: {name: string, writes: boolean}[] | null}} Menu
 * @typedef {{claim: string, outcome: 'holds' | 'broken' | 'other' | 'unknown', why: string, variant: string,
 *   hint: string, solution: Action[] | null, corrected: Experiment | null, faulty: Experiment | null, cursor: number,
 *   span: number, menu: Menu, notTested?: string[], whySafe?: string,
 *   holds: {do: string, node: number, peer: number, from: number, until: number}[],
 *   deeds: {text: string, answer?: string, answered?: number, missed?: string}[]}} Stage
 * @typedef {{id: string, title: string, summary: string, variants: {id: string, name: string}[],
 *   parameters: {id: string, summary: string, default: string, oneOf?: string[]}[],
 *   mistakes: {id: string, summary: string, needs?: {parameter: string, value: string}[]}[]}} Scenario
 * @typedef {{id: string, name: string, unit: string, default: number, min: number, max: number, step: number}} Slider
 * @typedef {{id: string, question: string, setup: string, sliders: Slider[]}} Comparison
 * @typedef {{done: number, runs: number, charts: import('../../../report/page/web/chart.js').Chart[], lesson: string,
 *   periods?: {name: string, from: number, to: number}[], terms: {Name: string, Text: string}[]}} Figure
 * @typedef {{error?: string, scenarios: Scenario[], comparisons: Comparison[], run: Experiment, stage: Stage,
 *   page: import('../../../report/page/web/run.js').Data, failed: boolean, next: Seed, file: string,
 *   figure: Figure}} Answer it has only the fields that were asked for
 */

/** The error of a request that was given up. */
export class Canceled extends Error {}

export class Simulator {
  /** @type {Worker | undefined} */
  #worker
  /** @type {Map<number, {resolve: (a: Answer) => void, reject: (e: Error) => void, progress?: (a: Answer) => void}>} */
  #waiting = new Map()
  #requests = 0

  /**
   * @param {object} request
   * @param {(unfinished: Answer) => void} [progress]
   * @returns {Promise<Answer>}
   */
  ask(request, progress) {
    const worker = this.#worker ??= this.#start()
    return new Promise((resolve, reject) => {
      this.#waiting.set(++this.#requests, { resolve, reject, progress })
      worker.postMessage({ id: this.#requests, request: stringify(request) })
    })
  }

  /** Gives up all requests. A worker that computes reads no messages, so it is replaced. */
  cancel() { if (this.#waiting.size) this.#end(new Canceled()) }

  #start() {
    const worker = new Worker('worker.js')
    worker.onerror = event => this.#end(new Error(`The simulator has stopped: ${event.message ?? 'no worker.js'}`))
    worker.onmessage = ({ data }) => {
      if (data.broken) return this.#end(new Error(`The simulator has stopped: ${data.broken}`))
      const asker = this.#waiting.get(data.id), answer = parse(data.answer)
      if (data.unfinished) return asker?.progress?.(answer)
      this.#waiting.delete(data.id)
      if (answer.error) asker?.reject(new Error(answer.error))
      else asker?.resolve(answer)
    }
    return worker
  }

  /** @param {Error} error */
  #end(error) {
    if (this.#worker) {
      // A worker that is terminated while it loads its scripts reports that later, which must not end its successor.
      this.#worker.onerror = event => event.preventDefault()
      this.#worker.terminate()
    }
    this.#worker = undefined
    for (const { reject } of this.#waiting.values()) reject(error)
    this.#waiting.clear()
  }
}

/** @type {Record<string, number>} */
const UNITS = { h: 3.6e12, m: 6e10, s: 1e9, ms: 1e6, µs: 1e3, us: 1e3, ns: 1 }

/** @param {string} [text] a duration of Go, such as 1m2.5s */
export function nanoseconds(text = '') {
  const parts = [...text.matchAll(/([\d.]+)(h|ms|m|s|µs|us|ns)/g)]
  return Math.round(parts.reduce((sum, [, n, unit]) => sum + Number(n) * UNITS[unit], 0))
}

/** @param {number} ns */
export const duration = ns => `${Math.round(ns)}ns`
