// The viewer of runs. It puts the panels together and keeps the cursor, which all of them follow.

import { Cluster } from './cluster.js'
import { firstDifference } from './compare.js'
import { Details } from './details.js'
import { fill, html, icon } from './dom.js'
import { Flow } from './flow.js'
import { keepFocusInPage, shareStop } from './focus.js'
import { drawHeading } from './heading.js'
import { opening } from './opening.js'
import { Operations } from './operations.js'
import { neighbor, Player } from './player.js'
import { ignoreRepeatedPresses } from './presses.js'
import { Run } from './run.js'
import { Sections } from './sections.js'
import { Sequence } from './sequence.js'
import { Story } from './story.js'
import { Timeline } from './timeline.js'

/**
 * @typedef {import('./run.js').Cursor} Cursor
 *
 * @typedef {object} Events
 * @property {Cursor} cursor it has moved
 * @property {{playing: boolean}} toggle the user has pressed Play or Pause
 * @property {{index: number}} run one of the runs is shown
 * @property {{node: number, element: Element}} node it was pressed, like the next two
 * @property {{from: number, to: number, element: Element}} link
 * @property {{send: number, from: number, to: number, name: string, element: Element}} message
 * @property {{layer: SVGGElement, x: (at: number) => number, timeAt: (clientX: number) => number}} timeline it was
 *   drawn, and the layer above it is empty
 *
 * @typedef {<K extends keyof Events>(name: K, detail: Events[K]) => void} Emit
 * @typedef {'Sequence' | 'Operations' | 'Charts'} Tab
 */

/**
 * @param {import('./dom.js').Icon} name
 * @param {string} title
 * @param {() => void} onclick
 */
const iconButton = (name, title, onclick) => html('button', {
  type: 'button', class: 'button square quiet', 'data-action': name, title, 'aria-label': title, onclick,
}, icon(name))

export class Viewer {
  /** Empty elements for whoever mounts the viewer: in the header, above the steps, above the cluster, and in the footer. */
  slots = { header: html('div', { class: 'slot' }), side: html('div', { class: 'slot' }),
    tools: html('div', { class: 'slot' }), footer: html('div', { class: 'slot' }) }
  /** @type {Cursor} */
  cursor = { at: 0, event: 0 }
  /** @type {Run[]} */
  #runs = []
  #index = 0
  #difference = 0
  #events = new EventTarget()
  /** @type {Emit} */
  #emit = (name, detail) => { this.#events.dispatchEvent(new CustomEvent(name, { detail })) }

  #story = new Story(cursor => this.#go(cursor), line => this.#offerRunWithout(line))
  #views = {
    Sequence: new Sequence(id => this.select(id)),
    Operations: new Operations(id => this.select(id)),
    Charts: new Sections(at => this.seek(at)),
  }
  #timeline = new Timeline(at => this.seek(at), this.#emit)
  #details = new Details()
  #player = new Player(() => this.#position, cursor => this.#move(cursor), () => this.#showPlaying())
  #cluster

  #heading = html('div', { class: 'heading' })
  #switch = html('div', { class: 'switch' })
  #tabs = html('div', { class: 'segments', role: 'group', 'aria-label': 'View' }, Object.keys(this.#views).map(name =>
    html('button', { type: 'button', 'data-tab': name, onclick: () => this.open(/** @type {Tab} */ (name)) }, name)))
  #main = html('main')
  #play = html('button', { type: 'button', class: 'button primary', id: 'play', onclick: () => this.#toggle() })
  #cause = iconButton('cause', 'Go to the cause of this event (c)', () => this.select(this.#event?.cause ?? 0))

  /**
   * @param {HTMLElement} parent is filled, and needs a height
   * @param {{heading?: boolean, interactive?: boolean, short?: boolean}} options interactive lets links and messages be
   *   pressed, and leaves it to the listeners what a press on a node does; short begins with the short form of the steps
   */
  constructor(parent, { heading = true, interactive = false, short = interactive } = {}) {
    this.#cluster = new Cluster(this.#emit, interactive)
    this.#story.short = short
    if (!interactive) this.on('node', ({ node }) => this.#details.openNode(node))
    /** @type {(name: string, title: string, bar: import('./dom.js').Child[], ...content: Node[]) => HTMLElement} */
    const panel = (name, title, bar, ...content) => html('section', { class: `panel ${name}`, 'aria-label': title },
      html('div', { class: 'titlebar' }, html('h2', { class: name === 'side' ? '' : 'unseen' }, title), bar), content)
    const widen = (/** @type {string} */ name) => iconButton('widen', 'Widen or narrow this panel', () => {
      this.#main.dataset.wide = this.#main.dataset.wide === name ? '' : name
    })
    fill(this.#main,
      panel('side', 'What happened', [this.#story.tools], html('div', { class: 'scroller' }, this.slots.side, this.#story.element)),
      panel('picture', 'Cluster', [widen('picture')], this.slots.tools, this.#cluster.element),
      panel('views', 'The run in detail', [this.#tabs, widen('views'), this.#views.Sequence.tools],
        ...Object.values(this.#views).map(view => view.element)))
    parent.classList.add('viewer')
    fill(parent, html('header', {}, heading && this.#heading, this.slots.header, this.#switch), this.#main,
      html('footer', {}, this.#transport(), this.#details.element, this.slots.footer, this.#timeline.element))
    this.open('Sequence')
    this.#showPlaying()
    parent.addEventListener('click', click => this.#followCitation(click))
    document.addEventListener('keydown', key => parent.offsetWidth && this.#press(key))
    ignoreRepeatedPresses()
    keepFocusInPage()
    for (const part of [this.#heading, this.slots.header]) shareStop(part, '.citation')
    shareStop(this.slots.side, 'button')
  }

  /** @param {MouseEvent} click */
  #followCitation(click) {
    const step = click.target instanceof HTMLElement && click.target.dataset.step
    if (step && this.openStep(Number(step))) click.preventDefault()
  }

  /**
   * Goes to a step of the report, and returns whether there is one with that number.
   * @param {number} number
   */
  openStep(number) {
    const line = this.run.data.lines.find(l => l.step === number)
    if (line) this.#story.choose(line)
    return Boolean(line)
  }

  /** The number of the step that the cursor is in, or 0. */
  get stepNumber() { return this.#story.number }

  /**
   * A button for the run without the cause that a line of the failure is marked with.
   * @param {import('./run.js').Line} line
   */
  #offerRunWithout(line) {
    const index = this.#index === 0 && line.tested ? this.#runs.findIndex(r => line.event && r.data.without === line.event) : -1
    return index > 0 && html('button', {
      type: 'button', class: 'without', onclick: () => this.#turnTo(index, { at: line.at, event: 0 }),
    }, 'Show the run without it')
  }

  /**
   * The switch between the runs. Many would not fit side by side.
   * @param {string[]} names
   */
  #drawSwitch(names) {
    const FEW = 4
    const shown = names.length > FEW ? names.slice(0, 1) : names
    const list = html('select', {
      class: 'field', 'aria-label': 'Other runs', onchange: () => this.#turnTo(Number(list.value), this.cursor),
    }, names.map((name, i) => html('option', { value: i }, i ? name : 'The run without a fault…')))
    return [
      html('div', { class: 'segments', role: 'group', 'aria-label': 'Run' }, shown.map((name, i) =>
        html('button', { type: 'button', 'data-run': i, title: name, onclick: () => this.#turnTo(i, this.cursor) }, name))),
      names.length > FEW && list,
      html('button', { type: 'button', class: 'button quiet', id: 'difference', onclick: () => this.select(this.#difference) },
        'First difference'),
    ]
  }

  #transport() {
    const speed = html('button', { type: 'button', class: 'button quiet speed', title: 'Speed', onclick: () => {
      this.#player.speed = this.#player.speed >= 16 ? 1 : this.#player.speed * 4
      speed.textContent = `${this.#player.speed}×`
    } }, '1×')
    const moves = [iconButton('previous', 'Previous event (← or k)', () => this.step(-1)),
      iconButton('next', 'Next event (→ or j)', () => this.step(1)), this.#cause, speed]
    for (const move of moves) move.toggleAttribute('data-repeats', true)
    return html('div', { class: 'transport' }, this.#play, moves)
  }

  /** The run that is shown. */
  get run() { return this.#runs[this.#index] }
  get #event() { return this.run?.event(this.cursor.event) }
  get #position() { return { run: this.run, events: this.#views.Sequence.events, cursor: this.cursor } }

  /**
   * Shows a run, which can be compared with others.
   * @param {import('./run.js').Data[]} runs
   * @param {{names?: string[], at?: number}} options without a time, the cursor goes to the violation
   */
  show(runs, { names = ['With the bug', 'Without the bug'], at } = {}) {
    this.#runs = runs.map(data => new Run(data))
    this.#main.classList.toggle('clients-only', Boolean(runs[0].recorded))
    this.#switch.classList.toggle('named', Boolean(runs[0].name))
    fill(this.#switch, runs.length > 1 && this.#drawSwitch(runs.map(({ name }, i) => name ?? names[i])))
    if (this.#runs[0].measured && at === undefined) this.open('Charts')
    this.#index = 0
    this.#turnTo(0, at === undefined ? opening(this.#runs[0]) : { at, event: 0 })
  }

  /**
   * @param {number} index
   * @param {Cursor} cursor its event is one of the run that was shown, unless a new list of runs is
   */
  #turnTo(index, cursor) {
    this.pause()
    // The time stays, so that what differs in the picture is what the other run has done otherwise until then.
    const isOwn = index === this.#index, previous = this.run
    this.#index = index
    const { run } = this, other = this.#runs[index === 0 ? 1 : 0]
    this.#difference = other ? firstDifference(run, other) : 0
    this.#switch.querySelector('#difference')?.toggleAttribute('disabled', !this.#difference)
    this.#switch.querySelectorAll('[data-run]').forEach((b, i) => b.setAttribute('aria-pressed', String(i === index)))
    for (const list of this.#switch.querySelectorAll('select')) list.value = String(index)
    fill(this.#heading, drawHeading(run, other))
    for (const part of this.#parts) part.show(run)
    const first = opening(run)
    const isShared = previous === other && cursor.event > 0 && cursor.event < this.#difference
    this.#go(isOwn || isShared ? cursor : first.at === cursor.at ? first : { at: cursor.at, event: 0 })
    this.#emit('run', { index })
  }

  get #parts() { return [this.#story, this.#cluster, this.#timeline, ...Object.values(this.#views)] }

  /**
   * Opens one of the views of the third panel.
   * @param {Tab} tab
   */
  open(tab) {
    for (const [name, view] of Object.entries(this.#views)) view.element.hidden = name !== tab
    for (const button of this.#tabs.children) button.setAttribute('aria-pressed', String(button.textContent === tab))
    this.#views.Sequence.tools.hidden = tab !== 'Sequence'
    if (this.run) this.#views[tab].update(this.cursor)
  }

  /** @param {Cursor} cursor */
  #move(cursor) {
    this.cursor = cursor
    for (const part of this.#parts) part.update(cursor)
    this.#details.update(this.run, cursor, cursor.event === this.#difference, this.#player.playing)
    this.#cause.disabled = !this.#event?.cause
    this.#emit('cursor', cursor)
  }

  /** @param {Cursor} cursor */
  #go({ at, event }) {
    if (event) this.select(event)
    else this.seek(at)
  }

  /** @param {number} at in ns */
  seek(at) {
    this.pause()
    if (this.run) this.#move({ at: Math.max(0, Math.min(this.run.end, Math.round(at))), event: 0 })
  }

  /** @param {number} id of an event */
  select(id) {
    this.pause()
    const e = this.run?.event(id)
    if (e) this.#move({ at: e.at, event: id })
  }

  /** @param {1 | -1} direction */
  step(direction) { if (this.run) this.select(neighbor(this.#position, direction)?.id ?? 0) }

  /**
   * Shows the cluster alone, and lets its time flow in a period when it plays. Without a period, all panels are shown.
   * @param {import('./flow.js').Period} [period]
   */
  fold(period) {
    this.pause()
    this.#player.flow = period && new Flow(this.run, period)
    this.#main.parentElement?.classList.toggle('folded', Boolean(period))
  }

  get playing() { return this.#player.playing }

  /** @param {{rewind?: boolean}} options whether it begins again if the flow of time has ended */
  play({ rewind = true } = {}) {
    if (this.run && (rewind || this.cursor.at < (this.#player.flow?.end ?? 0))) this.#player.play()
  }

  pause() { this.#player.pause() }

  #toggle() {
    if (this.#player.playing) this.pause()
    else this.play()
    this.#emit('toggle', { playing: this.#player.playing })
  }

  #showPlaying() {
    const { playing } = this.#player
    fill(this.#play, icon(playing ? 'pause' : 'play'), playing ? 'Pause' : 'Play')
  }

  /** @param {KeyboardEvent} key */
  #press(key) {
    const target = key.target instanceof Element ? key.target : document.body
    const own = 'input, select, textarea, dialog, [popover], [role=menu]' + (key.key === ' ' ? ', button, summary' : '')
    if (key.defaultPrevented || key.ctrlKey || key.metaKey || key.altKey || target.closest(own)) return
    const next = () => this.step(1), previous = () => this.step(-1)
    const action = /** @type {Record<string, () => void>} */ ({
      'j': next, 'ArrowRight': next, 'k': previous, 'ArrowLeft': previous, 'c': () => this.#cause.click(),
      'n': () => this.#story.step(1), 'p': () => this.#story.step(-1), ' ': () => this.#toggle(),
      '/': () => {
        this.open('Sequence')
        this.#views.Sequence.search.focus()
      },
    })[key.key]
    if (!action) return
    key.preventDefault()
    action()
  }

  /**
   * @template {keyof Events} K
   * @param {K} name
   * @param {(detail: Events[K]) => void} listener
   */
  on(name, listener) {
    this.#events.addEventListener(name, event => listener(/** @type {CustomEvent} */ (event).detail))
  }
}
