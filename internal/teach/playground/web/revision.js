// Keeps the changes of a saved run. Each goes to the server, which has the code, and into the address, so the browser's
// Back undoes it too.

/**
 * What package whatif reads and writes.
 * @typedef {{do: string, after?: number, node?: number, event?: number, fault?: string}} Edit
 * @typedef {{label?: string, text: string, event: number, parts?: Fault[]}} Fault
 * @typedef {{text: string, messages?: string[]}} Consequence
 *
 * @typedef {object} Answer
 * @property {string} [error]
 * @property {import('../../../report/page/web/run.js').Data} page
 * @property {{text: string, missed?: string, also?: Consequence[], event?: number}[]} deeds
 * @property {string} [saved]
 * @property {string[]} [notTested]
 * @property {Fault[]} faults
 * @property {number[]} messages
 * @property {boolean} listed
 */

/**
 * @param {{edits: Edit[], save?: boolean}} request
 * @returns {Promise<Answer>}
 */
async function ask(request) {
  const response = await fetch('answer', { method: 'POST', body: JSON.stringify(request) }).catch(() => undefined)
  const answer = await response?.json().catch(() => undefined)
  if (!answer) throw new Error('The command seedbed serve has ended. Its output says why.')
  if (answer.error) throw new Error(answer.error)
  return answer
}

export class Revision {
  /** @type {Edit[]} */
  edits = []
  /** @type {Answer | undefined} the run with those edits */
  now
  /** @type {(() => void)[]} are called when another one is shown */
  listeners = []
  #last = Promise.resolve()

  /**
   * @param {import('../../../report/page/web/viewer.js').Viewer} viewer
   * @param {(words: string) => void} say
   */
  constructor(viewer, say) {
    this.viewer = viewer
    this.say = say
    viewer.on('cursor', () => this.now && !viewer.playing && history.replaceState(null, '', this.#address))
  }

  /** Resolves when all that was asked for is done. */
  get idle() { return this.#last }

  /** Why nothing can be done at the cursor, or ''. */
  get obstacle() {
    if (this.viewer.run.data !== this.now?.page) return 'This is the run before the change.'
    return this.now.listed ? '' : 'This run has no list of steps, so only its faults can be removed.'
  }

  /** The last event that has happened at the cursor, or 0. */
  get after() {
    const { run, cursor } = this.viewer
    const past = run.sorted.slice(0, run.rank(cursor) + 1).reverse()
    return past.find(e => e.effect !== 'undelivered')?.id ?? 0 // those are recorded at the end of the list
  }

  get #address() {
    const fields = new URLSearchParams()
    if (this.viewer.stepNumber) fields.set('step', String(this.viewer.stepNumber))
    if (this.edits.length) fields.set('changes', JSON.stringify(this.edits))
    return `#${fields}`
  }

  /**
   * Does one thing after the other, since each change begins with the result of the one before.
   * @param {() => Promise<unknown>} work
   */
  #inTurn(work) {
    return this.#last = this.#last.then(async () => {
      this.say('')
      document.body.classList.add('working')
      try {
        await work()
      } catch (error) {
        this.say(error instanceof Error ? error.message : String(error))
      }
      document.body.classList.remove('working')
    })
  }

  /**
   * @param {Edit[]} edits
   * @param {{isChange: boolean}} options after a change, Back returns to the run that was shown
   */
  async #show(edits, { isChange }) {
    // The run before the last edit is there for comparison, by whichever way the user has come here.
    const earlier = edits.slice(0, -1), isShown = JSON.stringify(earlier) === JSON.stringify(this.edits)
    const before = edits.length > 0 && ((isShown && this.now) || await ask({ edits: earlier }))
    const now = await ask({ edits }), { viewer } = this
    if (isChange) history.pushState(null, '', location.href)
    this.edits = edits
    this.now = now
    const runs = before ? [now.page, before.page] : [now.page]
    const stays = isChange && !now.page.violation
    viewer.show(runs, { names: ['After the change', 'Before'], at: stays ? viewer.cursor.at : undefined })
    // The next change mostly follows this one.
    const event = now.deeds.at(-1)?.event
    if (stays && event) viewer.select(event)
    for (const listener of this.listeners) listener()
  }

  /** Shows the run and the step that the address names, or else the saved run. */
  openAddress() {
    return this.#inTurn(async () => {
      const fields = new URLSearchParams(location.hash.slice(1))
      try {
        await this.#show(JSON.parse(fields.get('changes') ?? '[]') ?? [], { isChange: false })
      } catch (error) {
        await this.#show([], { isChange: false })
        throw new Error(`The address can't be opened: ${error instanceof Error ? error.message : error}`, { cause: error })
      }
      this.viewer.openStep(Number(fields.get('step') ?? NaN))
    })
  }

  /** @param {Edit} edit refers to the run that is shown, so it is dropped if another one arrives first */
  add(edit) {
    const shown = this.now
    return this.#inTurn(async () => shown === this.now && this.#show([...this.edits, edit], { isChange: true }))
  }

  /** @param {number} count of the first edits that stay */
  keep(count) { return this.#inTurn(() => this.#show(this.edits.slice(0, count), { isChange: true })) }

  save() {
    return this.#inTurn(async () => this.say(`Saved: ${(await ask({ edits: this.edits, save: true })).saved}`))
  }
}
