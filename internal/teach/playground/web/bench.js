// Keeps the experiment. Each change runs it again, and goes into the address, so the browser's Back undoes it too.

import { stringify } from './exact.js'
import { Canceled, duration, nanoseconds } from './simulator.js'

/**
 * @typedef {import('./simulator.js').Experiment} Experiment
 * @typedef {import('./simulator.js').Action} Action
 * @typedef {import('./simulator.js').Answer} Answer
 * @typedef {import('../../../report/page/web/run.js').Cursor} Cursor
 * @typedef {{at?: number | 'start', cursor?: Cursor, compare?: boolean, address?: 'push' | 'replace' | 'keep'}} Options
 *   at is where the cursor goes, unless the run has begun to fail; cursor is where it goes in any case
 */

export class Bench {
  /** @type {Answer | undefined} the latest run */
  now
  /** @type {Answer | undefined} the one before it, which the viewer may offer for comparison */
  #before
  /** @type {(() => void)[]} are called when another one is shown */
  listeners = []
  /** @type {(() => void)[]} are called when its cursor has been set, too */
  afterwards = []
  hunting = false
  #last = Promise.resolve()
  #simulator

  /**
   * @param {import('./simulator.js').Simulator} simulator
   * @param {import('../../../report/page/web/viewer.js').Viewer} viewer
   * @param {(words: string) => void} say
   */
  constructor(simulator, viewer, say) {
    this.#simulator = simulator
    this.viewer = viewer
    this.say = say
  }

  /** Resolves when all that was asked for is done. */
  get idle() { return this.#last }

  /** The run that the viewer shows. */
  get shown() { return this.#before && this.viewer.run.data === this.#before.page ? this.#before : this.now }

  /** The time of the next action. What has happened at the cursor is the past. */
  get time() { return Math.round(this.viewer.cursor.at) + 1 }

  /** Why nothing can be done at the cursor, or ''. */
  get obstacle() {
    if (!this.now || this.shown !== this.now) return 'This is the run before the change.'
    return this.time < Math.min(this.now.stage.span, this.viewer.run.end) ? '' : 'Too late to act: go back in time.'
  }

  /**
   * Does one thing after the other, since each change begins with the result of the one before. A hunt makes way.
   * @param {() => Promise<unknown>} work
   */
  inTurn(work) {
    if (this.hunting) this.#simulator.cancel()
    return this.#last = this.#last.then(async () => {
      this.say('')
      const slow = setTimeout(() => document.body.classList.add('working'), 200)
      try {
        await work()
      } catch (error) {
        this.#notify() // forms show again what is the case
        if (!(error instanceof Canceled)) this.say(error instanceof Error ? error.message : String(error))
      }
      clearTimeout(slow)
      document.body.classList.remove('working')
    })
  }

  #notify() { if (this.now) for (const listener of this.listeners) listener() }

  /**
   * @param {Experiment} experiment
   * @param {Options} options
   */
  async run(experiment, { at, cursor, compare = false, address = 'push' } = {}) {
    const before = this.now, now = this.now = await this.#simulator.ask({ run: experiment })
    this.#before = before
    const hash = `#${encodeURIComponent(stringify(now.run))}`
    if (address === 'replace') history.replaceState(null, '', hash)
    else if (address === 'push' && hash !== location.hash) history.pushState(null, '', hash)
    if (at === 'start') at = now.run.script && !now.failed ? now.stage.cursor : undefined
    else if (now.failed && !before?.failed) at = undefined
    const runs = compare && before ? [now.page, before.page] : [now.page]
    this.viewer.show(runs, { names: ['After the change', 'Before'], at })
    this.#notify()
    // The listeners have changed the sizes of panels, which scroll to the cursor when it is set.
    cursor ??= this.viewer.cursor
    if (cursor.event) this.viewer.select(cursor.event)
    else this.viewer.seek(cursor.at)
    // A reload and Back return to this moment. An address that is shared opens at its start.
    history.replaceState({ cursor: this.viewer.cursor }, '')
    for (const listener of this.afterwards) listener()
  }

  /**
   * @param {string} scenario
   * @param {string} [variant]
   */
  async opening(scenario, variant) { return (await this.#simulator.ask({ start: { scenario, variant } })).run }

  /**
   * Opens the start of a scenario.
   * @param {string} scenario
   * @param {string} [variant]
   */
  start(scenario, variant) {
    return this.inTurn(async () => this.run(await this.opening(scenario, variant), { at: 'start' }))
  }

  /**
   * Turns to another implementation. In a start, the user's actions, seed and parameters stay. The correct one differs
   * from the one before in the bug alone, and is shown at the same moment.
   * @param {string} variant
   */
  vary(variant) {
    return this.inTurn(async () => {
      if (!this.now) return
      const { run, stage, failed } = this.now
      if (variant === 'correct' && stage.corrected && run.script) {
        return this.run(stage.corrected, { at: this.viewer.cursor.at })
      }
      const next = await this.opening(run.scenario, variant)
      if (!run.script || !next.script) return this.run(next, { at: 'start' })
      const [old, correct] = await Promise.all([run.script.claimOf || stage.variant || 'correct', 'correct'].map(async id =>
        (await this.opening(run.scenario, id)).parameters ?? {}))
      const parameters = { ...next.parameters }
      for (const [id, value] of Object.entries(run.parameters ?? {})) {
        const needed = parameters[id] !== correct[id]
        if (value !== old[id] && !needed) parameters[id] = value
      }
      const { seed, actions } = run, at = actions?.length && !failed ? this.viewer.cursor.at : 'start'
      await this.run({ ...next, parameters, seed, actions }, { at })
    })
  }

  /** Shows the same moment without the bug. A drawn run has no marks for what differs, so it can be compared. */
  correct() {
    return this.inTurn(async () => {
      const corrected = this.now?.stage.corrected
      if (corrected) await this.run(corrected, { at: this.viewer.cursor.at, compare: !corrected.script })
    })
  }

  /** Does what the hint says, in the start for which its times were chosen. */
  solve() {
    return this.inTurn(async () => {
      if (!this.now) return
      const { run, stage } = this.now, start = await this.opening(run.scenario, stage.variant)
      await this.run({ ...start, actions: stage.solution ?? [] }, { at: 'start' })
      if (run.seed !== start.seed || JSON.stringify(run.parameters) !== JSON.stringify(start.parameters)) {
        this.say('The solution uses the original seed and parameters. Back returns to yours.')
      }
    })
  }

  /** Takes back all actions. A run whose operations were drawn gives way to the start. */
  startOver() {
    if (!this.now) return
    const { run, stage } = this.now
    return run.script ? this.change(e => { e.actions = [] }, { at: 'start' }) : this.start(run.scenario, stage.variant)
  }

  /**
   * @param {(experiment: Experiment) => void} how
   * @param {Options} options
   */
  change(how, options = {}) {
    return this.inTurn(async () => {
      if (!this.now) return
      const next = structuredClone(this.now.run), kept = { at: this.viewer.cursor.at, ...options }
      how(next)
      try {
        await this.run(next, kept)
      } catch (error) { // there are fewer servers now, for example
        if (next.script || next.actions?.length || !String(error).includes('plan entry')) throw error
        await this.run({ ...next, plan: undefined, drawn: true }, kept)
        this.say('The faults did not fit, so others were drawn.')
      }
    })
  }

  /** @param {Omit<Action, 'at'>} action is done at the cursor */
  act(action) {
    const at = this.time
    this.viewer.pause()
    return this.change(e => { e.actions = [...e.actions ?? [], { at: duration(at), ...action }] }, { at })
  }

  /** @param {number} [index] of the action that is taken back; by default the last */
  undo(index = (this.now?.run.actions?.length ?? 0) - 1) {
    const action = this.now?.run.actions?.[index]
    if (action) return this.change(e => e.actions?.splice(index, 1), { at: Math.max(0, nanoseconds(action.at) - 1) })
  }

  /**
   * Tries one seed after the other, with drawn operations and faults, until a run fails.
   * @param {Record<string, string>} entered parameters that the run may lack; '' stands for the default
   */
  hunt(entered) {
    return this.inTurn(async () => {
      if (!this.now) return
      const { scenario, mistake, linearizable, script, seed } = this.now.run
      const parameters = Object.fromEntries(Object.entries({ ...this.now.run.parameters, ...entered }).filter(([, value]) => value))
      // A start fixes the timeouts for the sake of its script, but many bugs need others.
      const drawsTuning = script && parameters.tuning === 'fixed' && !entered.tuning
      if (drawsTuning) delete parameters.tuning
      const first = BigInt.asUintN(64, BigInt(seed) + 1n)
      const hunt = { scenario, mistake, linearizable, parameters, drawn: true, seed: first }
      this.hunting = true
      this.#notify()
      try {
        let answer
        while (!(answer = await this.#simulator.ask({ hunt })).failed) {
          hunt.seed = BigInt(answer.next)
          this.say(`${BigInt.asUintN(64, hunt.seed - first)} runs hold so far…`)
        }
        this.say(`Seed ${answer.run.seed} fails. Looking for a smaller run…`)
        const found = answer, smaller = await this.#simulator.ask({ shrink: found.run }).catch(error => {
          if (error instanceof Canceled) throw error
          return found
        })
        this.hunting = false
        await this.run(smaller.run)
        this.say(`Seed ${found.run.seed} fails${drawsTuning ? ', with the default tuning in place of "fixed"' : ''}.`)
      } finally {
        this.hunting = false
      }
    })
  }

  shrink() { return this.inTurn(async () => this.run((await this.#simulator.ask({ shrink: this.now?.run })).run)) }

  /**
   * @param {'page' | 'repro'} kind
   * @param {string} name of the file
   */
  download(kind, name) {
    return this.inTurn(async () => {
      const { file } = await this.#simulator.ask({ [kind]: this.now?.run })
      const href = URL.createObjectURL(new Blob([file]))
      Object.assign(document.createElement('a'), { href, download: name }).click()
      setTimeout(() => URL.revokeObjectURL(href), 60_000)
    })
  }
}
