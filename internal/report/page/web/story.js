// The steps that led to the verdict, in words.

import { drawFigures } from './chart.js'
import { withCitations } from './citations.js'
import { fill, html, icon, onResize } from './dom.js'
import { shareStop } from './focus.js'
import { count, time } from './format.js'
import { answer, gist } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Line} Line
 * @typedef {import('./run.js').Cursor} Cursor
 */

const MOST_OPERATIONS = 100

/**
 * The explanation, and the operations of a run that has no violation to explain.
 * @param {Run} run
 * @param {boolean} short whether to leave out the steps that only keep a bundled protocol going
 * @returns {Line[]}
 */
function linesOf(run, short) {
  const { operations, violation, property } = run.data
  const lines = run.data.lines.filter(l => !short || !l.routine || l.violation || l.tested)
  if (violation) {
    // The last line has the verdict. It repeats the heading, so an answer that is wrong or a few words will do.
    const last = lines.at(-1), before = lines.slice(0, -1)
    if (run.wrong && before.some(l => l.violation)) return before
    return last?.violation && !run.data.recorded ? [...before, { ...last, text: `violated: ${property}` }] : lines
  }
  // Where figures tell what happens instead, they say more than a list of the many operations.
  if (run.marked.some(l => !l.event)) return lines
  const answers = operations.slice(0, MOST_OPERATIONS).map(o => {
    const e = run.event(o.return || o.call)
    return { at: e.at, event: e.id, text: `${run.name(e.node)}: ${answer(o)}` }
  })
  const more = operations.length - answers.length
  const rest = more > 0 ? [{
    at: run.event(operations[MOST_OPERATIONS].call).at, text: `${count(more, 'more operation')}: see Operations`,
  }] : []
  const isTold = (/** @type {number} */ id) => run.markOf(id) || run.lineOf.has(id)
  const rank = (/** @type {Line} */ l) => (l.event ? run.ranks[l.event] : 0)
  const merged = [...lines]
  for (const added of [...answers.filter(a => !isTold(a.event)), ...rest]) {
    const next = merged.findIndex(l => !l.depth && (l.at - added.at || rank(l) - rank(added)) > 0)
    merged.splice(next < 0 ? Math.max(0, merged.length - 1) : next, 0, added)
  }
  return merged
}

/**
 * @param {Run} run
 * @param {Line} line
 * @returns {[tone: string, icon: import('./dom.js').Icon]}
 */
function lookOf(run, line) {
  if (line.violation) return ['wrong', 'cross']
  if (line.mark) return [line.mark, line.mark === 'bug' ? 'bug' : 'check']
  const e = run.event(line.event ?? 0), kind = e?.kind
  if (kind === 'crash' || kind === 'halt') return ['fault', 'power']
  if (kind === 'boot') return ['', 'power']
  if (line.events?.some(id => run.event(id).kind === 'role' && run.event(id).name)) return ['role', 'flag']
  if (kind === 'invoke' || kind === 'return') return ['', 'person']
  const injected = !e && run.spans.some(s => s.kind === 'fault' && s.began === line.at && line.text.startsWith(s.text))
  if (line.tested && !line.step && !line.depth) return ['fault', 'bolt']
  return injected || kind === 'drop' || (kind === 'fault' && e.name !== 'heal') ? ['fault', 'bolt'] : ['', 'dot']
}

/**
 * A line whose subject stands out, if that is a node.
 * @param {Run} run
 * @param {string} text
 */
function withSubject(run, text) {
  const name = run.nodes.find(n => text.startsWith(n.name) && /^[ :,]/.test(text.slice(n.name.length)))?.name ?? ''
  return [name && html('b', {}, name), text.slice(name.length)]
}

/** @param {NonNullable<Line['changes']>[number]} change */
const drawChange = ({ path, old, new: value }) =>
  html('span', {}, old ? `${path} ${old} → ` : `${path} = `, html('b', {}, value ?? 'removed'))

/** @param {import('./run.js').Source} source */
const drawSource = ({ does, lines: [first, ...callers], code }) =>
  html('span', { title: callers.length > 0 && `called from ${callers.join(', ')}` },
    html('b', {}, first), ` ${does}`, code && html('code', {}, code))

/** @type {(items: HTMLElement[]) => (HTMLElement | string)[]} */
const withCommas = items => items.flatMap((item, i) => (i ? [', ', item] : [item]))

/**
 * @param {Run} run
 * @param {Line} line
 * @param {boolean} short
 * @param {() => void} onclick
 */
function drawLine(run, line, short, onclick) {
  const [tone, name] = lookOf(run, line), [first, ...rest] = (short ? gist(run, line) : line.text).split('\n')
  const isNested = line.depth && !(short && line.brief) // the short form may lack the line above
  const changes = !(short && line.brief) && line.changes?.map(drawChange)
  return html('button', {
    type: 'button', class: `${tone} ${isNested ? 'nested' : ''}`, onclick, title: short && line.brief && line.text,
  },
  html('span', { class: 'number' }, !isNested && (line.step ? String(line.step) : icon(name))),
  html('span', { class: 'what' }, html('span', { class: 'when' }, time(line.at)),
    line.mark && html('span', { class: `mark ${line.mark}` }, line.mark), withSubject(run, first),
    line.tested && html('span', { class: 'tested' }, line.tested),
    rest.length > 0 && html('span', { class: 'output' }, rest.join('\n')),
    line.printed && html('span', { class: 'output printed' }, line.printed.join('\n')),
    changes && html('span', { class: 'changes' }, changes.flatMap(change => [change, ' '])),
    line.sources && html('span', { class: 'sources' }, line.sources.map(drawSource))))
}

/**
 * @param {Run} run
 * @param {string} title
 * @param {import('./run.js').State[] | undefined} states
 * @param {boolean} open
 */
function drawStates(run, title, states, open) {
  const drawField = (/** @type {import('./run.js').Field} */ f) =>
    html('span', { class: 'variable' }, `${f.name} `, html('b', {}, f.value), f.step ? withCitations(run, ` (step ${f.step})`) : '')
  return states && html('details', { class: 'states', open }, html('summary', {}, title),
    states.map(({ nodes, fields = [], notes = [] }) => {
      // Commas would not set long values apart, so each of those gets a row.
      const isLarge = fields.length > 12 || fields.some(f => f.value.length > 60)
      return html('p', { class: isLarge ? 'large' : '' }, html('strong', {}, `${nodes}: `),
        isLarge ? fields.map(drawField) : withCommas(fields.map(drawField)),
        notes.map(note => html('span', { class: 'note' }, withCitations(run, note))))
    }))
}

export class Story {
  #list = html('ol', { id: 'lines', class: 'steps' })
  #more = html('div', { class: 'more' })
  #summary = html('div', { class: 'summary' })
  #start = html('div', { class: 'more' })
  #short = html('input', { type: 'checkbox', id: 'short', onchange: () => this.#redraw() })
  tools = html('label', { class: 'tools', title: 'Only what the servers decide, and the faults' }, this.#short, 'In short')
  /** @type {Cursor} */
  #cursor = { at: 0, event: 0 }
  /** Lines without events can have the same cursor. @type {Line | undefined} */
  #chosen
  #current = -1
  element = html('div', { class: 'story' }, this.#summary, this.#start, this.#list, this.#more)
  /** @type {{line: Line, button: HTMLElement}[]} */
  #steps = []
  /** @type {Run | undefined} */
  #run
  #go
  #offer

  /**
   * @param {(cursor: Cursor) => void} go
   * @param {(line: Line) => import('./dom.js').Child} offer returns what can be done with a line
   */
  constructor(go, offer) {
    this.#go = go
    this.#offer = offer
    shareStop(this.#list, 'button')
    shareStop(this.#more, '.citation')
    let width = 0
    onResize(this.element, () => {
      // The old offset means nothing with other line breaks, and might hide the steps before the current one.
      const box = this.element.parentElement
      if (box && width !== this.element.clientWidth) box.scrollTop = 0
      width = this.element.clientWidth
      this.#reveal()
    })
  }

  /** @param {boolean} short whether the steps of a bundled protocol are shown in their short form */
  set short(short) { this.#short.checked = short }

  /** The number of the step that the cursor is in, or 0. */
  get number() { return this.#steps[this.#current]?.line.step ?? 0 }

  /** @param {Line} line */
  choose(line) {
    this.#chosen = line
    this.#go({ at: line.at, event: line.event ?? 0 })
    this.#chosen = undefined
  }

  /** @param {1 | -1} direction */
  step(direction) {
    const next = this.#steps[this.#current + direction]
    if (next) this.choose(next.line)
  }

  #redraw() {
    if (this.#run) this.show(this.#run)
    this.update(this.#cursor)
  }

  /** @param {Run} run */
  show(run) {
    this.#run = run
    this.tools.hidden = !run.data.lines.some(l => l.brief)
    const short = this.#short.checked, lines = linesOf(run, short)
    this.#steps = lines.map(line => ({ line, button: drawLine(run, line, short, () => this.choose(line)) }))
    fill(this.#list, this.#steps.map(step => html('li', {}, step.button, this.#offer(step.line))))
    const { text, figures } = run.explanation ?? {}
    fill(this.#summary, figures && drawFigures(figures), text && html('p', {}, text))
    const { plan, violation, first, last, legend, omission, contrasts = [] } = run.data
    const routine = run.data.lines.filter(l => l.routine && !lines.includes(l)).length
    fill(this.#start, !short && [drawStates(run, 'At the start', first, true), legend && html('p', {}, legend)])
    /** @type {(title: string, text: string, open?: boolean) => HTMLElement | ''} */
    const folded = (title, text, open = false) => text &&
      html('details', { open }, html('summary', {}, title), html('p', { class: 'output' }, text))
    fill(this.#more, routine > 0 && html('p', {}, `(The short form leaves out ${count(routine, 'line')}.)`),
      omission && html('p', {}, omission), drawStates(run, 'At the end', last, !short),
      contrasts.map(text => html('p', { class: 'contrast' }, withCitations(run, text))),
      folded('The whole report', violation, Boolean(run.data.recorded)),
      folded(count(plan.length, 'injected fault'), plan.join('\n')))
  }

  /** @param {Cursor} cursor */
  update(cursor) {
    const run = this.#run
    if (!run) return
    this.#cursor = cursor
    const rank = run.rank(cursor)
    const isPast = (/** @type {Line} */ l) => (l.at !== cursor.at ? l.at < cursor.at :
      l.event ? run.ranks[l.event] <= rank : !cursor.event)
    const current = this.#steps.find(s => s.line === this.#chosen) ??
      this.#steps.find(s => cursor.event && s.line.event === cursor.event) ??
      this.#steps.find(s => s.line.events?.includes(cursor.event)) ?? this.#steps.filter(s => isPast(s.line)).at(-1)
    this.#current = current ? this.#steps.indexOf(current) : -1
    for (const step of this.#steps) step.button.setAttribute('aria-current', step === current ? 'step' : 'false')
    this.#reveal()
  }

  /** Scrolls to the current step. */
  #reveal() {
    const box = this.element.parentElement, current = this.#list.querySelector('[aria-current=step]')
    if (!current || !box) return
    // Unlike scrollIntoView, this leaves the page of a phone where it is.
    const inner = current.getBoundingClientRect(), outer = box.getBoundingClientRect()
    const ahead = outer.height / 3 // what follows stays in view, which after the last step is the last state
    box.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom + ahead - outer.bottom))
  }
}
