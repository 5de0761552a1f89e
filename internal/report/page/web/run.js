// A recorded run, with the indexes that answer what is the case at a moment.

import { isLost, isRequest } from './words.js'

/**
 * What package page writes. Times are in ns. Events and nodes have IDs from 1.
 * @typedef {object} Data
 * @property {string} title
 * @property {string} scenario
 * @property {string} seed
 * @property {string} verdict
 * @property {string} property
 * @property {string} headline
 * @property {string} [proof] the further lines of that message
 * @property {string} cause
 * @property {string} violation
 * @property {string} mistake
 * @property {string} [name] on the switch between the runs of a page
 * @property {number} [without] of a run without one cause: the event of the failure's line that is marked with that
 * @property {string} [recorded] of a history that no simulation has made: what was checked
 * @property {{heading: string, faults?: {label: string, text: string}[]}} needs the faults that a failure needs
 * @property {string[]} [contrasts] remarks that follow the steps
 * @property {number} end
 * @property {{name: string, client: boolean, unused?: boolean, drawn?: boolean}[]} lanes
 * @property {string[]} texts
 * @property {number[][]} events
 * @property {number[]} story
 * @property {Line[]} lines
 * @property {State[]} [first]
 * @property {State[]} [last]
 * @property {string} [legend] of the signs in the lines
 * @property {string} [omission] what the lines leave out
 * @property {boolean} [listed] whether it follows a list of steps
 * @property {boolean} [service] whether it has machines
 * @property {number[]} [decisive] the events of the faults without which the run passes
 * @property {Damage[]} [damages]
 * @property {Span[]} spans
 * @property {Operation[]} operations
 * @property {number[][]} statuses
 * @property {Part[]} parts
 * @property {number[][]} frames
 * @property {{from: number[], to: number[], began: number, ended: number}[]} cuts
 * @property {string[]} plan
 * @property {string} orders
 * @property {import('./chart.js').Section[] | null} sections
 */
/**
 * @typedef {{at: number, text: string, brief?: string, difference?: string, routine?: boolean,
 *   violation?: boolean, event?: number, mark?: 'bug' | 'instead', step?: number, depth?: number, tested?: string,
 *   changes?: {path: string, old?: string, new?: string}[], events?: number[], state?: Field[],
 *   printed?: string[], sources?: Source[]}} Line
 * @typedef {{does: string, lines: string[], code?: string}} Source lines begins with the one that has that code
 * @typedef {{name: string, value: string, step?: number}} Field
 * @typedef {{nodes: string, fields?: Field[], notes?: string[]}} State
 * @typedef {{event: number, file: string, text: string, size: number, writes?: number[][]}} Damage
 * @typedef {{kind: string, node: number, text: string, began: number, ended: number, first?: number, last?: number}} Span
 * @typedef {{call: number, return: number, text: string, answer: string, outcome: string, wrong: boolean,
 *   evidence?: boolean}} Operation
 * @typedef {{t?: string, l?: string, c?: number, d?: string}} Cell its text, look, color and description
 * @typedef {{kind: string, text: string, content?: string, cells?: Cell[], value?: number, most?: number,
 *   damage?: Damage}} Part
 * @typedef {{id: number, at: number, kind: string, node: number, peer: number, cause: number, name: string,
 *   detail: string, effect: string}} RunEvent
 * @typedef {{send: number, end: number, from: number, to: number, name: string, sent: number, arrives: number,
 *   lost: boolean}} Message end is the ID of its delivery or loss, 0 if the run ends before
 * @typedef {{at: number, event: number}} Cursor a time, and the ID of the chosen event or 0
 * @typedef {{rank: number, values: number[]}} Change
 */

/**
 * The number of elements before the first one for which isPast fails.
 * @template T
 * @param {ArrayLike<T>} sorted
 * @param {(element: T) => boolean} isPast
 */
export function countWhile(sorted, isPast) {
  let low = 0, high = sorted.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (isPast(sorted[middle])) low = middle + 1
    else high = middle
  }
  return low
}

/**
 * @template T
 * @param {T[]} elements
 * @param {(element: T) => number} nodeOf
 * @param {number} nodes
 */
function byNode(elements, nodeOf, nodes) {
  const lists = Array.from({ length: nodes + 1 }, () => /** @type {T[]} */ ([]))
  for (const element of elements) lists[nodeOf(element)]?.push(element)
  return lists
}

/** Whether an event calls a handler of its node. */
const begins = (/** @type {RunEvent} */ e) => ['deliver', 'timer', 'boot'].includes(e.kind)

export class Run {
  /** @param {Data} data */
  constructor(data) {
    const { texts } = data, nodes = data.lanes.length
    this.data = data
    /** @type {RunEvent[]} */
    this.events = data.events.map(([at, kind, node, peer, cause, name, detail, effect], i) => ({
      id: i + 1, at, kind: texts[kind], node, peer, cause,
      name: texts[name], detail: texts[detail], effect: texts[effect],
    }))
    // A violation comes after whatever else happened at its time.
    const late = (/** @type {RunEvent} */ e) => Number(e.kind === 'violation')
    const place = (/** @type {RunEvent} */ e) => (e.effect === 'undelivered' ? e.cause + 0.5 : e.id)
    this.sorted = [...this.events].sort((a, b) => a.at - b.at || late(a) - late(b) || place(a) - place(b))
    this.ranks = new Int32Array(this.events.length + 1)
    this.sorted.forEach((e, rank) => { this.ranks[e.id] = rank })
    this.end = Math.max(1, data.end, this.sorted.at(-1)?.at ?? 0)
    this.story = new Set(data.story)
    /** The lines by the IDs of the events that they tell. */
    this.lineOf = new Map([...data.lines].reverse().flatMap(l => (l.events ?? []).map(id => [id, l])))
    this.nodes = data.lanes.map((lane, i) => ({ ...lane, id: i + 1 }))
    this.servers = this.nodes.filter(n => !n.client && !n.unused)
    this.spans = data.spans.map(s => ({ ...s, ended: s.ended || (s.last ? 0 : Infinity) }))
    this.cuts = data.cuts.map(c => ({ ...c, ended: c.ended < 0 ? Infinity : c.ended }))
    /** The operations by the IDs of their calls and returns. */
    this.operations = new Map(data.operations.flatMap(o => [[o.call, o], [o.return || o.call, o]]))
    this.wrong = data.operations.find(o => o.wrong)
    const took = this.events.filter(e => e.kind === 'deliver' && e.cause).map(e => e.at - this.event(e.cause).at)
    /** The median time that a message takes. */
    this.latency = took.sort((a, b) => a - b)[took.length >> 1] ?? 0
    this.messages = this.#findMessages()
    /** The pairs of nodes that exchange messages, the lower one first. */
    this.links = new Set(this.messages.map(m => `${Math.min(m.from, m.to)}-${Math.max(m.from, m.to)}`))
    let latest = 0
    this.allArrived = this.messages.map(m => (latest = Math.max(latest, m.arrives)))
    this.spansOf = byNode(this.spans, s => s.node, nodes)
    this.callsOf = byNode(data.operations, o => this.event(o.call).node, nodes)
    this.notesOf = byNode(this.sorted.filter(e => e.kind === 'note' && !e.peer), e => e.node, nodes)
    this.livesOf = byNode(this.sorted.filter(e => e.kind === 'boot' || e.name === 'version'), e => e.node, nodes)
    this.versioned = this.livesOf.flat().some(e => e.kind === 'fault')
    /** The IDs of the sendings of lost messages. */
    this.lost = new Set(this.messages.filter(m => m.lost).map(m => m.send))
    this.trafficOf = byNode(/** @type {RunEvent[]} */ ([]), e => e.node, nodes)
    for (const e of this.sorted) {
      const isMessage = ['send', 'deliver', 'drop'].includes(e.kind) && e.name !== 'Segment'
      if (isMessage || isRequest(e)) this.trafficOf[e.node]?.push(e)
      if (isRequest(e) && !isLost(e)) this.trafficOf[e.peer]?.push(e)
    }
    this.handlersOf = byNode(this.sorted.filter(begins), e => e.node, nodes)
    /** The steps in which the injected bug acts, or which the correct code makes instead. */
    this.marked = (data.lines ?? []).filter(l => l.mark)
    this.framesOf = this.#changes(data.frames)
    this.statusesOf = this.#changes(data.statuses)
  }

  /** @param {number} id */
  event(id) { return this.events[id - 1] }

  /** @param {number} node */
  name(node) { return this.nodes[node - 1]?.name ?? 'the cluster' }

  #findMessages() {
    const ends = this.events.filter(e => (e.kind === 'deliver' || e.kind === 'drop') && e.cause)
    const ended = new Set(ends.map(e => e.cause))
    /** @type {(send: RunEvent, end: number, arrives: number, lost: boolean) => Message} */
    const message = (send, end, arrives, lost) => (
      { send: send.id, end, from: send.node, to: send.peer, name: send.name, sent: send.at, arrives, lost })
    return [
      ...ends.map(e => {
        const send = this.event(e.cause), lost = e.kind === 'drop'
        // A message that is lost at once could not be seen otherwise.
        return message(send, e.id, lost && e.at === send.at ? e.at + this.latency : e.at, lost)
      }),
      ...this.events.filter(e => e.kind === 'send' && !ended.has(e.id)).map(e => message(e, 0, Infinity, false)),
    ].sort((a, b) => a.sent - b.sent || a.send - b.send)
  }

  /**
   * A state is recorded with the last event of its handler. It is shown from the first, which is what the diagram has.
   * @param {number[][]} records event, node and values
   */
  #changes(records) {
    const lists = Array.from({ length: this.nodes.length + 1 }, () => /** @type {Change[]} */ ([]))
    for (const [id, node, ...values] of records) {
      let e = this.event(id)
      if (e?.kind === 'drop' && e.cause) e = this.event(e.cause)
      const cause = e && this.event(e.cause)
      if (cause && !begins(e) && begins(cause) && cause.node === node) e = cause
      lists[node].push({ rank: Math.max(e ? this.ranks[e.id] : 0, lists[node].at(-1)?.rank ?? 0), values })
    }
    return lists
  }

  /**
   * The place in sorted of the last event that has happened, -1 if none has.
   * @param {Cursor} cursor
   */
  rank({ at, event }) { return event ? this.ranks[event] : countWhile(this.sorted, e => e.at <= at) - 1 }

  /**
   * The messages that are on their way.
   * @param {Cursor} cursor
   */
  inFlight({ at, event }) {
    const first = countWhile(this.allArrived, arrived => arrived < at)
    const near = this.messages.slice(first, countWhile(this.messages, m => m.sent <= at))
    if (!event) return near.filter(m => m.arrives > at)
    const rank = this.ranks[event]
    return near.filter(m => this.shownFrom(m.send) <= rank && (!m.end || this.ranks[m.end] > rank))
  }

  /**
   * The rank from which the picture shows an event: a step is shown with all that it does at once.
   * @param {number} id
   */
  shownFrom(id) {
    const e = this.event(id), cause = this.event(e.cause)
    const isAct = cause && !begins(e) && begins(cause) && cause.node === e.node && cause.at === e.at
    return this.ranks[isAct ? cause.id : id]
  }

  /**
   * Whether something has happened at a cursor. Many steps can have the same time, so its event decides if it has one.
   * @param {Cursor} cursor
   * @param {number} at
   * @param {number} [event]
   */
  hasPassed(cursor, at, event) {
    return event && cursor.event ? this.shownFrom(event) <= this.ranks[cursor.event] : at <= cursor.at
  }

  /**
   * Returns whether the link from one node to another is cut at a time.
   * @param {number} at
   * @returns {(from: number, to: number) => boolean}
   */
  cutAt(at) { return this.#cutBy(this.cuts.filter(c => c.began <= at && at < c.ended)) }

  /**
   * Returns whether a link was cut at some time up to this one.
   * @param {number} at
   */
  cutUntil(at) { return this.#cutBy(this.cuts.filter(c => c.began <= at)) }

  /**
   * @param {Data['cuts']} cuts
   * @returns {(from: number, to: number) => boolean}
   */
  #cutBy(cuts) {
    const cut = new Set(), all = this.nodes.map(n => n.id), size = all.length + 1
    for (const c of cuts) {
      for (const from of c.from.length ? c.from : all) {
        for (const to of c.to.length ? c.to : all) cut.add(from * size + to)
      }
    }
    return (from, to) => cut.has(from * size + to)
  }

  /** @type {Span[] | undefined} */
  #isolations

  /** The periods in which a server could neither reach another server nor be reached by one. */
  get isolations() {
    if (this.#isolations) return this.#isolations
    const servers = this.servers.map(n => n.id), spans = /** @type {Span[]} */ ([])
    const times = new Set(this.cuts.flatMap(c => [c.began, c.ended]).filter(Number.isFinite).sort((a, b) => a - b))
    /** @type {Map<number, Span>} */
    const open = new Map()
    for (const at of servers.length > 1 ? times : []) {
      const isCut = this.cutAt(at)
      for (const node of servers) {
        const alone = servers.every(other => other === node || (isCut(node, other) && isCut(other, node)))
        const span = open.get(node)
        if (alone && !span) {
          spans.push({ kind: 'isolated', node, text: 'cut off from the other servers', began: at, ended: Infinity })
          open.set(node, spans[spans.length - 1])
        } else if (!alone && span) {
          span.ended = at
          open.delete(node)
        }
      }
    }
    return this.#isolations = spans
  }

  /**
   * Whether an event is the violation, or brings the answer that reveals it.
   * @param {number} id
   */
  isWrong(id) {
    const answer = this.wrong?.return
    return this.event(id).kind === 'violation' || (!!answer && (id === answer || id === this.event(answer).cause))
  }

  /**
   * The mark of the step that an event begins or belongs to, or ''.
   * @param {number} id
   */
  markOf(id) {
    const e = this.event(id), step = e?.kind === 'note' || e?.kind === 'role' ? e.cause : id
    const line = this.marked.find(l => l.event === step)
    const isShared = step !== id && line?.difference && !line.difference.includes(e.detail)
    return line?.mark && !isShared ? line.mark : ''
  }

  /** @type {RunEvent[] | undefined} */
  #losses

  /** The lost messages in the story of a failure, but not those that a cut link or a server that is down explains. */
  get losses() {
    const isDown = (/** @type {RunEvent} */ e) => [e.node, e.peer].some(node =>
      this.spansOf[node]?.some(s => s.kind === 'down' && s.began <= e.at && this.event(e.cause).at <= s.ended))
    // A list of steps leaves out all messages that it does not need, so only those that were tested count.
    const told = (/** @type {RunEvent} */ e) => this.story.has(e.id) &&
      (e.effect !== 'undelivered' || this.data.decisive?.includes(e.cause))
    return this.#losses ??= !this.data.violation ? [] : this.sorted.filter(e =>
      e.kind === 'drop' && e.cause && told(e) && !isDown(e) && !this.cutAt(e.at)(e.peer, e.node))
  }

  /** The section that explains the violation, if one does. */
  get explanation() { return this.data.violation ? this.data.sections?.find(s => s.explains) : undefined }

  /** Whether the charts say most about the run: they explain its violation, or what a run that holds has cost. */
  get measured() { return !!this.explanation || !!this.data.sections?.some(s => s.leads) }
}
