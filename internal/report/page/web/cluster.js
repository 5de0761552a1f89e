// The picture of the cluster at the cursor.

import { conditionOf } from './condition.js'
import { fill, html, icon, legend, onResize, svg } from './dom.js'
import { arrange } from './layout.js'
import { cross } from './shapes.js'
import { drawCell, drawPart, greatest, linesOf } from './state.js'
import { drawChosen, drawLinks, drawMessages } from './traffic.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 * @typedef {import('./condition.js').Condition} Condition
 * @typedef {import('./state.js').Room} Room
 * @typedef {{node: number, button: HTMLElement, dot: boolean, drawn: string}} Card
 */

const MOST_LINES = 7

export class Cluster {
  #links = svg('svg', { class: 'links', role: 'group', 'aria-label': 'Links' })
  #traffic = svg('svg', { class: 'traffic', role: 'group', 'aria-label': 'Messages on their way' })
  #nodes = html('div')
  #stage = html('div', { class: 'stage' }, this.#links, this.#nodes, this.#traffic)
  #list = html('div', { class: 'cards' })
  #scroller = html('div', { class: 'scroller' }, this.#stage, this.#list)
  #legend = html('div', { class: 'key' })
  element = html('div', { class: 'cluster' }, this.#scroller, this.#legend)

  /** @type {{run: Run, lines: number[], peaks: Room['peaks'], numbered: boolean} | undefined} */
  #shown
  /** @type {import('./traffic.js').Scene | undefined} */
  #scene
  /** @type {Card[]} */
  #cards = []
  #width = 0
  /** @type {Cursor} */
  #cursor = { at: 0, event: 0 }
  #emit
  #interactive

  /**
   * @param {import('./viewer.js').Emit} emit
   * @param {boolean} interactive whether links and messages can be pressed
   */
  constructor(emit, interactive) {
    this.#emit = emit
    this.#interactive = interactive
    onResize(this.#scroller, () => this.#arrange())
  }

  /** @param {Run} run */
  show(run) {
    const lines = run.servers.map(n => Math.min(MOST_LINES, linesWanted(run, n.id)))
    this.#shown = { run, lines, peaks: greatest(run.data.parts, 'gauge'), numbered: usesNumbers(run) }
    this.#cursor = { at: 0, event: 0 }
    fill(this.#legend, drawLegend(run))
    this.#arrange()
  }

  #arrange() {
    if (!this.#shown) return
    const { run, lines } = this.#shown, width = this.#scroller.clientWidth
    const { servers } = run, clients = run.nodes.filter(n => n.client)
    const height = this.#scroller.clientHeight
    let places = arrange(lines, clients.length, width, height)
    // The cards below a ring of dots begin in view, so that one knows of them.
    if (places.dots) places = arrange(lines, clients.length, width, height - 28)
    const boxes = new Map([...servers, ...clients].map((n, i) => [n.id, [...places.servers, ...places.clients][i]]))
    this.#scene = { run, boxes, width, dots: places.dots, emit: this.#interactive ? this.#emit : undefined }
    this.#stage.style.height = `${places.height}px`
    this.#stage.classList.toggle('dots', places.dots)
    this.#width = (places.dots ? 132 : places.servers[0]?.width ?? 0) - 15
    /** @type {(node: number, dot: boolean, style?: string) => Card} */
    const card = (node, dot, style) => ({ node, dot, drawn: '', button: html('button', {
      type: 'button', style, 'data-node': node, 'data-key': `n${node}${dot}`,
      onclick: event => this.#emit('node', { node, element: event.currentTarget }),
    }) })
    const placed = [...boxes].map(([node, b]) => card(node, run.nodes[node - 1].client ? places.clientDots :
      places.dots,
      `left: ${b.x - b.width / 2}px; top: ${b.y - b.height / 2}px; width: ${b.width}px; height: ${b.height}px`))
    const listed = places.dots ? servers.map(n => card(n.id, false)) : []
    this.#cards = [...placed, ...listed]
    keepingFocus(this.element, () => {
      fill(this.#nodes, placed.map(c => c.button))
      fill(this.#list, listed.map(c => c.button))
    })
    this.update(this.#cursor)
  }

  /** @param {Cursor} cursor */
  update(cursor) {
    this.#cursor = cursor
    const scene = this.#scene
    if (!scene || !this.#shown) return
    const { run } = scene, conditions = run.nodes.map(n => conditionOf(run, n.id, cursor))
    const room = { width: this.#width, peaks: this.#shown.peaks,
      ends: greatest(conditions.flatMap(c => c.parts), 'log') }
    for (const card of this.#cards) {
      const c = conditions[card.node - 1], node = run.nodes[card.node - 1], drawn = JSON.stringify([c, [...room.ends]])
      if (drawn !== card.drawn) drawNode(card.button, node, c, card.dot ? undefined : room, this.#shown.numbered)
      card.drawn = drawn
      card.button.classList.toggle('active', run.event(cursor.event)?.node === card.node)
    }
    keepingFocus(this.element, () => {
      fill(this.#links, drawLinks(scene, cursor.at))
      fill(this.#traffic, drawMessages(scene, cursor), drawChosen(scene, cursor))
    })
  }
}

/**
 * Whether the texts of a run speak of a server as "node 2", although it has another name. They are the protocol's own
 * words, so they stay, and the cards get the numbers.
 * @param {Run} run
 */
function usesNumbers({ data, nodes, servers }) {
  if (nodes.some(n => /^node \d/.test(n.name))) return false
  return [data.headline, ...data.texts].some(text => {
    const id = Number(/\bnodes? (\d+)/.exec(text)?.[1])
    return id && servers.some(n => n.id === id)
  })
}

/**
 * The most lines that a server has below its name at any time, so that its card keeps its size.
 * @param {Run} run
 * @param {number} node
 */
function linesWanted(run, node) {
  const frames = run.framesOf[node].map(f => f.values.map(i => run.data.parts[i]))
  const hasRole = run.versioned || run.spansOf[node].some(s => s.kind === 'role') ||
    frames.flat().some(p => p.kind === 'role')
  const lines = frames.reduce((most, parts) => Math.max(most, linesOf(parts.filter(p => p.kind !== 'role'))), 1)
  return (!frames.length && run.notesOf[node].length ? 2 : lines) + Number(hasRole)
}

/**
 * @param {Element} parent
 * @param {() => void} redraw replaces elements by others with the same data-key
 */
function keepingFocus(parent, redraw) {
  const key = parent.contains(document.activeElement) && document.activeElement?.getAttribute('data-key')
  redraw()
  const same = /** @type {HTMLElement | null} */ (key ? parent.querySelector(`[data-key="${key}"]`) : null)
  same?.focus({ preventScroll: true })
}

/**
 * @param {HTMLElement} button
 * @param {{id: number, name: string, client: boolean}} node
 * @param {Condition} c
 * @param {Room | undefined} room none for a dot
 * @param {boolean} numbered
 */
function drawNode(button, node, c, room, numbered) {
  button.className = [
    'node', room ? 'card' : 'dot', node.client && 'client', c.leads && 'leads', c.wrong && 'wrong',
    c.trouble.replace(' ', '-'),
  ].filter(Boolean).join(' ')
  const number = numbered && !node.client && `node ${node.id}`
  button.title = [node.name, number, c.role, c.trouble].filter(Boolean).join(', ')
  if (!room) {
    const short = /\d+$/.exec(node.name)?.[0] ?? node.name.slice(0, 2)
    button.setAttribute('aria-label', `${short} (${button.title})`)
    return fill(button, short)
  }
  fill(button,
    html('span', { class: 'inside' },
      html('span', { class: 'name' }, node.client && icon('person'), html('span', {}, node.name)),
      c.role && html('span', { class: 'role' }, c.role),
      c.parts.map(part => drawPart(part, room))),
    number && html('span', { class: 'tag number' }, number),
    (c.trouble || c.past) && html('span', { class: `tag ${c.trouble ? '' : 'past'}` }, c.trouble || c.past))
}

/** @param {Run} run */
function drawLegend(run) {
  const list = legend([[svg('g', { class: 'message' }, svg('circle', { cx: 9, cy: 5, r: 4.5 })), 'message']])
  if (run.cuts.length) {
    list.append(...legend([[svg('g', { class: 'link cut' }, svg('path', { class: 'wire', d: 'M-2 5h22' }),
      svg('path', { class: 'mark', d: cross({ x: 9, y: 5 }) })), 'cut link']]).children)
  }
  for (const { kind, cells = [], text } of run.data.parts) {
    if (kind === 'legend') list.append(html('li', {}, cells.map(drawCell), text))
  }
  return list
}
