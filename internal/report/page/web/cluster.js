// The picture of the cluster at the cursor.

import { drawNode, tagsOf } from './card.js'
import { measure, PADDING } from './cardsize.js'
import { conditionOf } from './condition.js'
import { fill, html, legend, onResize, svg } from './dom.js'
import { shareStop } from './focus.js'
import { arrange } from './layout.js'
import { router } from './routes.js'
import { cross } from './shapes.js'
import { drawCell, greatest } from './state.js'
import { drawLinks, drawTraffic } from './traffic.js'
import { kindOf } from './words.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 * @typedef {import('./state.js').Room} Room
 * @typedef {{node: number, button: HTMLElement, dot: boolean, drawn: string}} Card
 */

// Where the page scrolls, the picture is as high as it needs. This is the query of viewer.css.
const scrolls = matchMedia('(width < 64rem), (max-height: 30rem)')

// About so much of its room is left to the picture when the details open: see the columns of viewer.css.
const UNFOLDED = { width: 0.41, height: 0.8 }

export class Cluster {
  #links = svg('svg', { class: 'links', role: 'group', 'aria-label': 'Links' })
  #traffic = svg('svg', { class: 'traffic', role: 'group', 'aria-label': 'Messages on their way' })
  #nodes = html('div')
  #stage = html('div', { class: 'stage' }, this.#links, this.#nodes, this.#traffic)
  #list = html('div', { class: 'cards' })
  #frame = html('div', { class: 'frame' }, this.#stage) // has the size of the enlarged stage
  #scroller = html('div', { class: 'scroller' }, this.#frame, this.#list)
  #legend = html('div', { class: 'key' })
  // The second click of a double click closes the popover that the first has opened, so it has to open it again.
  element = html('div', { class: 'cluster', 'data-repeats': true }, this.#scroller, this.#legend)

  /** @type {{run: Run, cast: import('./layout.js').Cast, peaks: Room['peaks'], numbered: boolean} | undefined} */
  #shown
  /** @type {import('./traffic.js').Scene | undefined} */
  #scene
  /** @type {Card[]} */
  #cards = []
  #width = 0
  /** @type {{key: string, shape?: string} | undefined} the arrangement for some nodes in a window of some size */
  #kept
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
    for (const part of [this.#links, this.#nodes, this.#traffic, this.#list]) shareStop(part, '[data-key]')
  }

  /** @param {Run} run */
  show(run) {
    const names = (/** @type {Run | undefined} */ r) => r?.nodes.map(n => n.name).join('\n')
    const orders = names(run) === names(this.#shown?.run) ? this.#shown?.cast.orders : undefined
    this.#shown = {
      run, cast: castOf(run, this.#clientsOf(run), orders ?? new Map()), peaks: greatest(run.data.parts, 'gauge'),
      numbered: usesNumbers(run),
    }
    this.#cursor = { at: 0, event: 0 }
    fill(this.#legend, drawLegend(run))
    this.#arrange()
  }

  /**
   * Clients that never do anything have no card, unless the user can make them.
   * @param {Run} run
   */
  #clientsOf(run) {
    const acts = (/** @type {number} */ id) => run.callsOf[id].length || run.notesOf[id].length ||
      run.messages.some(m => m.from === id || m.to === id)
    return run.nodes.filter(n => n.client && (this.#interactive || acts(n.id)))
  }

  /**
   * Cards that the user acts on keep their places, also when the details open and narrow the picture.
   * @param {Run} run
   * @param {import('./layout.js').Cast} cast
   * @param {number} width
   * @param {number} height
   */
  #keptShape(run, cast, width, height) {
    const size = [innerWidth, height < Infinity && innerHeight]
    const key = [size, run.data.scenario, ...run.nodes.map(n => n.name)].join('\n')
    if (this.#kept?.key !== key) {
      const share = height < Infinity && this.element.closest('.folded') ? UNFOLDED : { width: 1, height: 1 }
      this.#kept = { key, shape: arrange(cast, width * share.width, height * share.height).shape }
    }
    return this.#kept.shape
  }

  #arrange() {
    const width = this.#scroller.clientWidth
    if (!this.#shown || !width) return
    const { run, cast } = this.#shown, { servers } = run, clients = this.#clientsOf(run)
    const height = scrolls.matches ? Infinity : this.#scroller.clientHeight
    const shape = this.#interactive ? this.#keptShape(run, cast, width, height) : undefined
    const places = arrange(cast, width, height, shape)
    const { dots, scale } = places, size = { x: places.width, y: places.height }
    const boxes = new Map([...servers, ...clients].map((n, i) => [n.id, [...places.servers, ...places.clients][i]]))
    const emit = this.#interactive ? this.#emit : undefined
    this.#scene = { run, boxes, size, dots, route: router(boxes, size, dots), emit }
    this.#stage.style.cssText = `width: ${size.x}px; height: ${size.y}px; scale: ${scale}`
    this.#frame.style.height = `${Math.floor(size.y * scale)}px`
    this.#stage.classList.toggle('dots', dots)
    this.#width = (dots ? 170 : places.servers[0].width) - PADDING
    /** @type {(node: number, dot: boolean, style?: string) => Card} */
    const card = (node, dot, style) => ({ node, dot, drawn: '', button: html('button', {
      type: 'button', style, 'data-node': node, 'data-key': `n${node}${dot}`,
      onclick: event => this.#emit('node', { node, element: event.currentTarget }),
    }) })
    const placed = [...boxes].map(([node, b]) => card(node, run.nodes[node - 1].client ? places.clientDots :
      places.dots,
      `left: ${b.x - b.width / 2}px; top: ${b.y - b.height / 2}px; width: ${b.width}px; --height: ${b.height}px`))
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
    if (!scene || scene.run !== this.#shown?.run) return
    const { run } = scene, conditions = run.nodes.map(n => conditionOf(run, n.id, cursor))
    const room = { width: this.#width, peaks: this.#shown.peaks,
      ends: greatest(conditions.flatMap(c => c.parts), 'log') }
    for (const card of this.#cards) {
      const c = conditions[card.node - 1], node = run.nodes[card.node - 1], drawn = JSON.stringify([c, [...room.ends]])
      if (drawn !== card.drawn) drawNode(card.button, node, c, card.dot ? undefined : room, this.#shown.numbered)
      card.drawn = drawn
      card.button.classList.toggle('active', run.event(cursor.event)?.node === card.node)
    }
    const tags = [...scene.boxes].flatMap(([node, box]) => tagsOf(box, conditions[node - 1]))
    keepingFocus(this.element, () => {
      fill(this.#links, drawLinks(scene, cursor.at))
      fill(this.#traffic, drawTraffic(scene, cursor, tags))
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
 * @param {Run} run
 * @param {Run['nodes']} clients
 * @param {Map<string, number[]>} orders
 * @returns {import('./layout.js').Cast}
 */
function castOf(run, clients, orders) {
  const ids = [...run.servers, ...clients].map(n => n.id)
  const pairs = [...run.links].map(link => link.split('-').map(id => ids.indexOf(Number(id))).sort((a, b) => a - b))
  return {
    servers: measure(run, run.servers), clients: measure(run, clients), orders,
    links: pairs.filter(([a, b]) => a >= 0 && a !== b).map(([a, b]) => [a, b]),
    peers: new Set(run.servers.map(n => kindOf(n.name))).size === 1,
  }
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

/** @param {Run} run */
function drawLegend(run) {
  const list = legend([[svg('g', { class: 'message' }, svg('circle', { cx: 9, cy: 5, r: 4.5 })), 'message']])
  if (run.cuts.length) {
    list.append(...legend([[svg('g', { class: 'link cut' }, svg('path', { class: 'wire', d: 'M-2 5h22' }),
      svg('path', { class: 'mark', d: cross({ x: 9, y: 5 }) })),
    'cut link']]).children)
  }
  if (run.cuts.length && run.data.violation) {
    list.append(...legend([[svg('g', { class: 'link was-cut' }, svg('path', { class: 'wire', d: 'M-2 5h22' })),
      'link that was cut earlier']]).children)
  }
  if (run.data.frames.length) list.append(html('li', {}, html('span', { class: 'changed' }, 'changed last')))
  for (const { kind, cells = [], text } of run.data.parts) {
    if (kind === 'legend') list.append(html('li', {}, cells.map(drawCell), text))
  }
  return list
}
