// Places the nodes of the picture: servers in rows, and clients below or beside them.

import { isBlocked } from './routes.js'

/**
 * @typedef {{x: number, y: number, width: number, height: number}} Box x and y are its center
 * @typedef {{x: number, y: number}} Point
 *
 * @typedef {object} Group the servers or the clients
 * @property {number} count
 * @property {number} width at which no line of their cards wraps
 * @property {(width: number) => number[]} heights of their cards
 *
 * @typedef {object} Cast
 * @property {Group} servers
 * @property {Group} clients
 * @property {[number, number][]} links by indexes, in which the clients follow the servers
 * @property {boolean} peers whether the servers are all of one kind, and so have a natural order
 * @property {Map<string, number[]>} orders those that were chosen before, so that a new run moves no card
 *
 * @typedef {object} Places
 * @property {Box[]} servers
 * @property {Box[]} clients
 * @property {boolean} dots whether the servers are too many for cards
 * @property {boolean} clientDots
 * @property {number} scale by which the picture is enlarged; the other numbers are from before that
 * @property {number} width
 * @property {number} height
 * @property {string} [shape] names the arrangement of the cards, whatever their size
 *
 * @typedef {object} Plan
 * @property {number[]} rows how many servers each has
 * @property {number} card the width of a server
 * @property {number[]} heights of the servers
 * @property {boolean} beside whether the clients are on the left
 * @property {{width: number, height: number}} client
 * @property {Point} least the size that it needs
 * @property {number} fit how many times that goes into the room
 */

const MARGIN = 12, DOT = 26, MOST_CARDS = 9, MOST_CLIENT_CARDS = 4
const GAP = { x: 28, y: 38 } // an arrow and its head fit in between
const SMALLEST = 0.78, LARGEST = 1.45

/**
 * The ways to put some cards into rows of nearly the same length, and around one in the middle.
 * @param {number} count
 * @returns {number[][]}
 */
function rowsFor(count) {
  const all = []
  for (let rows = 1; rows <= Math.min(count, 5); rows++) {
    const even = Array.from({ length: rows }, (_, i) => Math.floor((count + i) / rows))
    all.push(even)
    if (count % rows) all.push([...even].reverse())
  }
  const around = /** @type {Record<number, number[][]>} */ ({ 4: [[1, 3], [3, 1]], 5: [[2, 1, 2], [1, 3, 1]] })
  return [...all, ...around[count] ?? []]
}

/**
 * @param {Cast} cast
 * @param {number} width
 * @param {number} height
 * @returns {Plan[]}
 */
function plansFor({ servers, clients }, width, height) {
  const plans = []
  const widths = new Set([240, 205, 180, 160].map(limit => Math.min(limit, servers.width)))
  const sides = clients.count && clients.count <= MOST_CLIENT_CARDS && width > 1.7 * height ? [false, true] : [false]
  for (const beside of sides) {
    const client = clientSize(clients, beside ? 190 : (width - MARGIN) / Math.max(1, clients.count) - MARGIN)
    for (const card of widths) {
      const heights = servers.heights(card)
      for (const rows of rowsFor(servers.count)) {
        const least = {
          x: Math.max(...rows) * (card + GAP.x) - GAP.x + 2 * MARGIN,
          y: rows.length * (Math.max(...heights) + GAP.y) - GAP.y + 2 * MARGIN,
        }
        if (beside) {
          least.x += client.width + 2 * GAP.x
          least.y = Math.max(least.y, clients.count * (client.height + MARGIN) + MARGIN)
        } else if (clients.count) {
          least.x = Math.max(least.x, Math.min(width, clients.count * (client.width + MARGIN) + MARGIN))
          least.y += clientsHeight(clients.count, client, width) + GAP.y
        }
        plans.push({ rows, card, heights, beside, client, least, fit: Math.min(width / least.x, height / least.y) })
      }
    }
  }
  return plans
}

/**
 * @param {Group} clients
 * @param {number} room the greatest width
 */
function clientSize(clients, room) {
  if (room < 100) return { width: DOT, height: DOT }
  const width = Math.min(clients.width, room, 300)
  return { width, height: Math.max(0, ...clients.heights(width)) }
}

/** @type {(count: number, client: Plan['client'], width: number) => number} */
const perRow = (count, client, width) =>
  (client.width === DOT ? Math.max(1, Math.floor((width - 2 * MARGIN) / (DOT + 4))) : count)

/** @type {(count: number, client: Plan['client'], width: number) => number} */
const clientsHeight = (count, client, width) =>
  (count ? Math.ceil(count / perRow(count, client, width)) * (client.height + 4) - 4 : 0)

/**
 * Clients in rows that end at the bottom of the picture.
 * @param {number} count
 * @param {Plan['client']} client
 * @param {Point} stage
 * @returns {Box[]}
 */
function clientsBelow(count, client, stage) {
  const length = perRow(count, client, stage.x), top = stage.y - MARGIN - clientsHeight(count, client, stage.x)
  const step = client.width === DOT ? DOT + 4 : Math.min(client.width + 90, (stage.x - MARGIN) / count)
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / length), inRow = Math.min(length, count - row * length)
    const x = stage.x / 2 + ((i % length) - (inRow - 1) / 2) * step
    return { ...client, x, y: top + row * (client.height + 4) + client.height / 2 }
  })
}

/**
 * Spreads the cards of a plan over the room. Half of what is left over enlarges them, and half parts them.
 * @param {Plan} plan
 * @param {Cast} cast
 * @param {number} width
 * @param {number} height Infinity if the picture may be as high as it needs
 * @returns {Places}
 */
function spread({ rows, card, heights, beside, client, least, fit }, cast, width, height) {
  const scale = fit < 1 ? fit : Math.min(height < Infinity ? LARGEST : 1, (1 + fit) / 2)
  const stage = { x: width / scale, y: height < Infinity ? height / scale : least.y + 10 * rows.length }
  const columns = Math.max(...rows), tallest = Math.max(...heights), { count } = cast.clients
  const spareX = stage.x - least.x, spareY = stage.y - least.y
  const gapsDown = rows.length - (beside || !count ? 1 : 0)
  const extraX = Math.min(220, spareX / Math.max(1, columns - (beside ? 0 : 1)))
  const extraY = Math.min(110, spareY / Math.max(1, gapsDown))
  const pitch = { x: card + GAP.x + extraX, y: tallest + GAP.y + extraY }
  const unusedY = (spareY - extraY * gapsDown) / 2
  const lead = beside ? client.width + 2 * GAP.x + extraX : 0 // what the clients take on the left
  const center = (stage.x + lead) / 2
  const top = beside ? (stage.y - (rows.length - 1) * pitch.y) / 2 : unusedY + MARGIN + tallest / 2
  const slots = rows.flatMap((length, row) => Array.from({ length }, (_, i) =>
    ({ x: center + (i - (length - 1) / 2) * pitch.x, y: top + row * pitch.y, width: card, height: tallest })))

  const left = center - ((columns - 1) * pitch.x + card) / 2 - lead + client.width / 2
  const step = Math.min(client.height + 70, (stage.y - MARGIN) / Math.max(1, count))
  const clients = !beside ? clientsBelow(count, client, { x: stage.x, y: stage.y - unusedY }) :
    Array.from({ length: count }, (_, i) => ({ ...client, x: left, y: stage.y / 2 + (i - (count - 1) / 2) * step }))
  const shape = shapeOf({ rows, beside }), order = bestOrder(slots, clients, cast, shape)
  const servers = order.map((slot, i) => ({ ...slots[slot], height: heights[i] }))
  return {
    servers, clients, dots: false, clientDots: client.width === DOT, scale, width: stage.x, height: stage.y, shape,
  }
}

/** @param {Pick<Plan, 'rows' | 'beside'>} plan */
const shapeOf = ({ rows, beside }) => `${rows} ${beside}`

/**
 * How many links have to go around a card. Those of clients count less, since they carry little.
 * @param {Box[]} boxes
 * @param {Cast} cast
 */
function detours(boxes, { links, servers }) {
  const blocked = links.filter(([a, b]) => isBlocked(boxes[a], boxes[b], boxes.filter((_, i) => i !== a && i !== b)))
  return blocked.reduce((sum, [, b]) => sum + (b < servers.count ? 1 : 0.4), 0)
}

/**
 * @param {number[]} values
 * @returns {number[][]}
 */
const permutations = values => (values.length < 2 ? [values] :
  values.flatMap(first => permutations(values.filter(v => v !== first)).map(rest => [first, ...rest])))

/**
 * Gives each server a slot, so that links are short and free.
 * @param {Box[]} slots
 * @param {Box[]} clients
 * @param {Cast} cast
 * @param {string} shape names the plan
 */
function bestOrder(slots, clients, cast, shape) {
  const natural = slots.map((_, i) => i), known = cast.orders.get(shape)
  if (known || cast.peers || slots.length > 6) return known ?? natural
  let best = natural, least = Infinity
  for (const order of permutations(natural)) {
    const boxes = [...order.map(slot => slots[slot]), ...clients]
    const lengths = cast.links.map(([a, b]) => Math.hypot(boxes[a].x - boxes[b].x, boxes[a].y - boxes[b].y))
    const cost = 400 * detours(boxes, cast) + lengths.reduce((sum, length) => sum + length, 0)
    if (cost >= least - 1) continue // of equal ones, that which is nearest to the natural order stays
    best = order
    least = cost
  }
  cast.orders.set(shape, best)
  return best
}

/**
 * Servers as dots on a ring.
 * @param {Cast} cast
 * @param {number} width
 * @param {number} height
 * @returns {Places}
 */
function ring({ servers: { count }, clients }, width, height) {
  const client = clientSize(clients, (width - MARGIN) / Math.max(1, clients.count) - MARGIN)
  const below = clients.count ? clientsHeight(clients.count, client, width) + 2 * MARGIN : 0
  const room = { x: width, y: Math.max(220, height - below) }
  const size = Math.max(8, Math.min(DOT, (2.4 * Math.min(room.x, room.y)) / count))
  const radius = (/** @type {number} */ side) => (side - size) / 2 - MARGIN
  const servers = Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * i) / count
    const x = room.x / 2 + radius(Math.min(room.x, 1.6 * room.y)) * Math.sin(angle)
    return { x, y: room.y / 2 - radius(room.y) * Math.cos(angle), width: size, height: size }
  })
  const stage = { x: width, y: room.y + below }
  return {
    servers, clients: clientsBelow(clients.count, client, stage), dots: true, clientDots: client.width === DOT,
    scale: 1, width, height: stage.y,
  }
}

/**
 * Gives the servers the largest cards that fit and leave their links free, or dots if none fit.
 * @param {Cast} cast
 * @param {number} width
 * @param {number} height Infinity if the picture may be as high as it needs
 * @param {string} [shape] is kept if it fits
 * @returns {Places}
 */
export function arrange(cast, width, height, shape) {
  const { count } = cast.servers, plans = count && count <= MOST_CARDS ? plansFor(cast, width, height) : []
  // Where the page scrolls, a low picture is worth more than large cards.
  const size = (/** @type {Plan} */ p) => (height < Infinity ? Math.min(p.fit, 1.5) : Math.min(p.fit, 1) - p.least.y / 900)
  const fitting = plans.filter(p => p.fit >= SMALLEST), kept = fitting.filter(p => shapeOf(p) === shape)
  const promising = (kept.length ? kept : fitting).sort((a, b) => size(b) - size(a)).slice(0, count > 5 ? 4 : 16)
  const scored = promising.map(plan => {
    const places = spread(plan, cast, width, height)
    // Small text is worse than a detour, and large text is hardly better than none.
    const cost = (plan.fit < 1.1 ? 0.04 : 0.3) * detours([...places.servers, ...places.clients], cast)
    return { places, score: size(plan) - cost + plan.card / 2000 }
  })
  // The cards below a ring of dots begin in view, so that one knows of them.
  return scored.sort((a, b) => b.score - a.score)[0]?.places ?? ring(cast, width, Math.min(height, 420) - 28)
}
