// Keeps the experiment. Each change runs it again, and goes into the address, so the browser's Back undoes it too.

import { stringify } from './exact.js'
import { Canceled, duration, nanoseconds } from './simulator.js'

/**
 * @typedef {import('./simulator.js').Experiment} Experiment
 * @typedef {import('./simulator.js').Action} Action
 * @typedef {import('./simulator.js').Answer} Answer
 * @typedef {import('../../../report/page/web/run.js').Cursor} Cursor
 * @typedef {{at?: number | 'start', cursor?: Cursor, compare?: boolean, address?: 'push' | 'replace' | 'keep',
 *   change?: 'removal' | 'correction'}} Options
 *   at is where the cursor goes, unless the run has begun to fail; cursor is where it goes in any case; change is given
 *   if a button shall lead back to the run before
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
  /** Whether the work under way is a search, which gives way to whatever is asked for next. */
  searching = false
  /** @type {Map<string, Experiment>} the experiments from which a cross or a shrink has made others, by those as text */
  #beforeRemoval = new Map()
  /** @type {Map<string, Experiment>} likewise, those from which a bug was taken out */
  #beforeCorrection = new Map()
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

  /** The experiment that is shown, as text. */
  get #key() { return stringify(this.now?.run ?? null) }

  get canUndo() { return Boolean(this.now?.run.actions) || this.#beforeRemoval.has(this.#key) }

  /** The experiment that this one is the correction of. The simulator only knows that for the variants of a start. */
  get faulty() { return this.#beforeCorrection.get(this.#key) ?? this.now?.stage.faulty }

  /**
   * Does one thing after the other, since each change begins with the result of the one before. A search makes way.
   * @param {() => Promise<unknown>} work
   */
  inTurn(work) {
    this.cancelSearch()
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

  cancelSearch() { if (this.searching) this.#simulator.cancel() }

  #notify() { if (this.now) for (const listener of this.listeners) listener() }

  /**
   * @param {Experiment} experiment
   * @param {Options} options
   */
  async run(experiment, { at, cursor, compare = false, address = 'push', change } = {}) {
    const before = this.now, now = this.now = await this.#simulator.ask({ run: experiment })
    this.#before = before
    if (before && change && stringify(before.run) !== this.#key) {
      const origins = change === 'removal' ? this.#beforeRemoval : this.#beforeCorrection
      origins.set(this.#key, before.run)
    }
    const hash = `#${encodeURIComponent(this.#key)}`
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
    this.#beforeRemoval.clear()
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
      if (corrected) await this.run(corrected, { at: this.viewer.cursor.at, compare: !corrected.script, change: 'correction' })
    })
  }

  /** Is the reverse of correct. */
  restoreBug() { return this.inTurn(async () => this.faulty && this.run(this.faulty, { at: this.viewer.cursor.at })) }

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
    this.#beforeRemoval.clear()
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

  /**
   * @param {number} index of the action that is taken back
   * @param {Options} options
   */
  remove(index, options = { change: 'removal' }) {
    const action = this.now?.run.actions?.[index]
    if (!action) return
    return this.change(e => e.actions?.splice(index, 1), { at: Math.max(0, nanoseconds(action.at) - 1), ...options })
  }

  /** Brings back what a cross or a shrink has just removed, or else takes back the last action. */
  undo() {
    const before = this.#beforeRemoval.get(this.#key)
    if (!before) return this.remove((this.now?.run.actions?.length ?? 0) - 1, {})
    this.#beforeRemoval.delete(this.#key)
    return this.inTurn(() => this.run(before, { at: this.viewer.cursor.at }))
  }

  /**
   * Lets the simulator search, which the next call of inTurn cancels.
   * @template T
   * @param {(simulator: import('./simulator.js').Simulator) => Promise<T>} work
   */
  async search(work) {
    this.searching = true
    this.#notify()
    try {
      return await work(this.#simulator)
    } finally {
      this.searching = false
      this.#notify()
    }
  }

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
