// Places the nodes of the picture: servers on a ring, and clients below.

/**
 * @typedef {{x: number, y: number, width: number, height: number}} Box x and y are its center
 * @typedef {{x: number, y: number}} Point
 */

const MARGIN = 10, HEAD = 27, LINE = 18, CLIENT = 42, DOT = 26

/**
 * Points on a ring that fills the square from 0 to 1.
 * @param {number} n
 * @param {number} roundness 1 is a circle; less moves the points towards the corners, which leaves room for cards
 */
function ring(n, roundness) {
  const bend = (/** @type {number} */ v) => (Math.abs(v) < 1e-9 ? 0 : Math.sign(v) * Math.abs(v) ** roundness)
  const angles = Array.from({ length: n }, (_, i) => (2 * Math.PI * (i - (n % 2 ? 0 : 0.5))) / n)
  const stretch = (/** @type {number[]} */ values) => {
    const low = Math.min(...values), range = Math.max(...values) - low
    return values.map(v => (range > 1e-9 ? (v - low) / range : 0.5))
  }
  const xs = stretch(angles.map(a => bend(Math.sin(a)))), ys = stretch(angles.map(a => -Math.cos(a)))
  return xs.map((x, i) => ({ x, y: ys[i] }))
}

/**
 * @param {Point[]} points
 * @param {Point} stage its width and height
 * @param {number} width of each box
 * @param {number} height
 * @returns {Box[]}
 */
function spread(points, stage, width, height) {
  // A few servers in a large room stay together.
  const across = Math.min(stage.x - width - 2 * MARGIN, 110 * points.length + 40)
  const down = Math.min(stage.y - height - 2 * MARGIN, 80 * points.length)
  return points.map(p => (
    { x: stage.x / 2 + (p.x - 0.5) * across, y: stage.y / 2 + (p.y - 0.5) * down, width, height }))
}

/**
 * @param {Box[]} boxes
 * @param {number} gap
 */
const apart = (boxes, gap) => boxes.every((a, i) => boxes.slice(i + 1).every(b =>
  Math.abs(a.x - b.x) >= a.width + gap || Math.abs(a.y - b.y) >= (a.height + b.height) / 2 + gap))

/**
 * Gives the servers the largest cards that fit, or dots if none do.
 * @param {number[]} lines that the card of each server wants below its name
 * @param {number} clients
 * @param {number} width
 * @param {number} height
 * @returns {{servers: Box[], clients: Box[], dots: boolean, clientDots: boolean, height: number}}
 */
export function arrange(lines, clients, width, height) {
  const servers = lines.length, inner = width - 2 * MARGIN, clientDots = clients * 92 > inner
  const perRow = clientDots ? Math.max(1, Math.floor(inner / (DOT + 4))) : clients
  const rowHeight = clientDots ? DOT + 4 : CLIENT, rows = clients ? Math.ceil(clients / perRow) : 0
  const stage = { x: width, y: Math.max(220, height - rows * rowHeight - (rows ? MARGIN + 14 : 0)) }
  const below = Array.from({ length: clients }, (_, i) => {
    const row = Math.floor(i / perRow), inRow = Math.min(perRow, clients - row * perRow)
    const step = clientDots ? DOT + 4 : Math.min(230, inner / clients)
    return {
      x: width / 2 + ((i % perRow) - (inRow - 1) / 2) * step, y: stage.y + 14 + (row + 0.5) * rowHeight,
      width: clientDots ? DOT : step - 8, height: clientDots ? DOT : CLIENT,
    }
  })
  const rest = { clients: below, clientDots, height: stage.y + (rows ? rows * rowHeight + MARGIN + 14 : 0) }
  const tall = (/** @type {number} */ n) => HEAD + n * LINE + 3
  for (let fitting = Math.max(1, ...lines); fitting >= 1; fitting--) {
    for (const cardWidth of [servers === 1 ? 260 : 176, 156, 144, 132, 120, 108]) {
      const boxes = spread(ring(servers, 0.6), stage, cardWidth, tall(fitting))
        .map((box, i) => ({ ...box, height: tall(Math.min(fitting, lines[i])) }))
      const fits = tall(fitting) + 2 * MARGIN <= stage.y && cardWidth <= inner &&
        apart(boxes, cardWidth > 132 ? 24 : 12)
      if (fits) return { ...rest, servers: boxes, dots: false }
    }
  }
  const size = Math.max(8, Math.min(DOT, (2.4 * Math.min(stage.x, stage.y)) / servers))
  return { ...rest, servers: spread(ring(servers, 1), stage, size, size), dots: true }
}

/**
 * The part of the line between two boxes that is outside of them, moved to its right so that the two directions of a
 * link are apart.
 * @param {Box} a
 * @param {Box} b
 * @param {number} aside
 * @returns {(share: number) => Point} the point at a share of the way
 */
export function between(a, b, aside = 0) {
  const dx = b.x - a.x, dy = b.y - a.y, length = Math.hypot(dx, dy) || 1
  const inside = (/** @type {Box} */ box) =>
    Math.min(0.8, (box.width / 2 + 2) / Math.abs(dx), (box.height / 2 + 2) / Math.abs(dy))
  const first = inside(a), last = 1 - inside(b)
  return share => {
    const t = first + share * (last - first)
    return { x: a.x + t * dx - (aside * dy) / length, y: a.y + t * dy + (aside * dx) / length }
  }
}
