'use strict'

// The data of the page: see run.go. Events have these fields, and IDs from 1.
const AT = 0, KIND = 1, NODE = 2, PEER = 3, CAUSE = 4, NAME = 5, DETAIL = 6, EFFECT = 7
let runs = JSON.parse(document.getElementById('data').textContent)
let names = ['with the bug', 'without the bug']
let afterOverview = () => {}, afterShow = () => {} // what the playground adds
let moment // the time that was chosen in the overview, if no event was
const $ = id => document.getElementById(id)
const ROW = 22, GUTTER = 100

// inner events show how a node works, and not what happens between nodes.
const inner = new Set(['timer', 'disk', 'point', 'call', 'send'])

let run = runs[0]
let story, order, opened // a Set of IDs; the indexes of the events by time; which events are unfolded
let rows = [] // what has a line in the diagram, from top to bottom
let yOf, width = 0, lane = 0, height = 0
let chosen = 0

const event = id => run.events[id - 1]
const text = (e, field) => run.texts[e[field]]
const kind = e => run.texts[e[KIND]]
const escaped = s => String(s).replace(/[&<>"]/g, c => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' })[c])
const short = (s, n) => (s.length > n ? s.slice(0, n - 1) + '…' : s)
const laneName = n => (n ? run.lanes[n - 1].name : 'the cluster')
const laneX = n => GUTTER + (n - 0.5) * lane

// time returns a time in ns as text, such as 1.25s.
function time(ns) {
  for (const [unit, size] of [['s', 1e9], ['ms', 1e6], ['µs', 1e3]]) {
    if (ns >= size) return +(ns / size).toPrecision(ns >= 1e9 ? 6 : 4) + unit
  }
  return ns ? ns + 'ns' : '0s'
}

function show(data) {
  run = data
  story = new Set(run.story)
  opened = new Uint8Array(run.events.length + 1)
  const late = i => kind(run.events[i]) === 'violation' // comes after what else happened at its time
  order = run.events.map((_, i) => i).sort((a, b) => run.events[a][AT] - run.events[b][AT] || late(a) - late(b) || a - b)
  told = new Map(run.lines.filter(l => l.event && ['crash', 'halt', 'boot'].includes(kind(event(l.event)))).map(l => [l.event, l.text.replace(/( (?:re)?starts(?: as version \d+)?): .*|\nIts last output:.*/s, '$1')])) // its notes have rows of their own
  operations = new Map(run.operations.flatMap(o => [[o.call, o], [o.return, o]]))
  document.querySelector('h1').textContent = run.title
  $('violation').textContent = run.violation
  $('about').textContent = run.about
  moment = undefined
  $('lines').replaceChildren(...run.lines.map(line => {
    const item = document.createElement('li'), button = document.createElement('button')
    button.append(...[time(line.at), line.text].map(t => Object.assign(document.createElement('span'), { textContent: t })))
    button.className = line.violation ? 'violation' : ''
    button.dataset.event = line.event || ''
    button.onclick = () => choose(line.event && isShown(line.event) ? line.event : nearest(line.at), true)
    item.append(button)
    return item
  }))
  $('plan').replaceChildren(...run.plan.map(t => Object.assign(document.createElement('li'), { textContent: t })))
  $('plan').parentElement.hidden = !run.plan.length
  $('orders').hidden = !run.orders
  $('orders').open = false
  $('orders').ontoggle = () => { $('orders').lastElementChild.srcdoc = $('orders').open ? run.orders : '' }
  const wrong = run.operations.find(o => o.wrong)
  chosen = (wrong && wrong.return) || run.story.find(id => kind(event(id)) === 'violation') || run.story.at(-1) || run.events.length
  layout()
  const y = yOf[chosen], box = $('run')
  box.scrollTop = y + 80 > box.clientHeight ? y + 100 - box.clientHeight : 0 // the end of the story matters most
  afterShow()
}
let operations, told // operations by their events; what the explanation says about crashes and restarts

// isShown reports whether an event has a place in the diagram without being unfolded.
const isShown = id => (story.has(id) && !(inner.has(kind(event(id))) && kind(event(id)) !== 'send')) || opened[id] || ($('all').checked && !inner.has(kind(event(id)))) || ($('inner').checked && inner.has(kind(event(id))))

// layout gives each event that is shown a row, and each group of others one row that says how many there are.
function layout() {
  width = Math.max($('run').clientWidth - 2, GUTTER + run.lanes.length * 90)
  lane = (width - GUTTER) / run.lanes.length
  rows = []
  yOf = new Float64Array(run.events.length + 1)
  let y = 18, hidden = [], last = 0
  const end = run.events.length ? run.events[order.at(-1)][AT] : 0
  const fold = at => {
    const quiet = at - last, wide = quiet > end / 50 || hidden.length > 20
    if (hidden.length || wide) {
      rows.push({ y, at: last, hidden, quiet, wide })
      y += wide ? ROW : 8
    }
    hidden = []
  }
  for (const i of order) {
    const id = i + 1, e = run.events[i]
    if (!isShown(id)) {
      if (!inner.has(kind(e))) hidden.push(id)
      continue
    }
    if (kind(e) === 'send') { // it has the place of the event that caused it
      yOf[id] = yOf[e[CAUSE]] || y
      continue
    }
    fold(e[AT])
    last = e[AT]
    yOf[id] = y
    rows.push({ y, at: e[AT], id })
    y += ROW
  }
  if (run.violation && !run.story.some(id => kind(event(id)) === 'violation')) {
    rows.push({ y, at: last, verdict: true })
    y += ROW
  }
  fold(end)
  height = y + 40
  $('diagram').setAttribute('width', width)
  $('diagram').setAttribute('height', height)
  overview()
  describe()
  draw()
}

// firstRow returns the index of the first row whose field is at least value.
function firstRow(field, value) {
  let low = 0, high = rows.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (rows[middle][field] < value) low = middle + 1
    else high = middle
  }
  return low
}

// yAt returns the place of a time.
const yAt = at => (rows[firstRow('at', at)] || { y: height - 30 }).y

function nearest(at) {
  const row = rows.find(r => r.id && r.at >= at) || rows.findLast(r => r.id)
  return row ? row.id : 0
}

// draw draws the part of the diagram that can be seen: first what is behind the text.
function draw() {
  const top = $('run').scrollTop - 300, bottom = $('run').scrollTop + $('run').clientHeight + 300
  const back = [], front = []
  let column = 0 // of a fault, beside the times
  for (const s of run.spans) {
    const y1 = yAt(s.began), y2 = s.ended ? yAt(s.ended) : height - 20
    if (s.kind === 'fault') column = (column + 1) % 3
    if (y2 < top || y1 > bottom) continue
    const w = { role: lane * 0.5, fault: 5 }[s.kind] || 14, x = s.kind === 'fault' ? GUTTER - 2 + column * 6 : laneX(s.node)
    back.push([s.kind === 'role' ? 0 : 1, `<rect class="${s.kind}" x="${x - w / 2}" width="${w}" y="${y1 - 8}" height="${Math.max(y2 - y1, 8)}"><title>${escaped(s.text || s.kind)}</title></rect>`])
  }
  back.sort((a, b) => a[0] - b[0])
  const marks = back.map(b => b[1])
  for (let n = 1; n <= run.lanes.length; n++) {
    marks.push(`<line class="lane" x1="${laneX(n)}" x2="${laneX(n)}" y1="${Math.max(0, top)}" y2="${Math.min(height, bottom)}"/>`)
  }
  const place = id => yOf[id] || yAt(event(id)[AT])
  for (const o of run.operations) {
    const y1 = place(o.call), y2 = o.return ? place(o.return) : height - 20
    if ((!yOf[o.call] && !yOf[o.return]) || y2 < top || y1 > bottom) continue
    marks.push(`<rect class="operation${o.wrong ? ' wrong' : ''}" x="${laneX(event(o.call)[NODE]) - 7}" width="14" y="${y1 - 10}" height="${Math.max(y2 - y1, 0) + 14}" rx="3"/>`)
  }
  for (let i = firstRow('y', top); i < rows.length && rows[i].y <= bottom + 2000; i++) { // a message may come from far above
    const row = rows[i]
    if (row.verdict) front.push(`<text class="wrong" x="${GUTTER + 12}" y="${row.y}">✗ ${escaped(short(run.violation.split('\n')[0], width / 7))}</text>`)
    else if (row.id) drawEvent(row.id, row.y, marks, front)
    else front.push(drawFold(row))
  }
  $('diagram').innerHTML = marks.join('') + front.join('')
}

function drawFold(row) {
  const counts = new Map()
  for (const id of row.hidden) {
    const e = event(id), name = kind(e) === 'deliver' ? text(e, NAME) : kind(e)
    counts.set(name, (counts.get(name) || 0) + 1)
  }
  const names = [...counts].sort((a, b) => b[1] - a[1]).map(([name, n]) => `${n} ${name}`)
  const others = names.length ? `other events: ${names.slice(0, 4).join(', ')}${names.length > 4 ? ' …' : ''}` : ''
  const title = `<title>${escaped(others)}</title>`
  if (!row.wide) return `<g class="fold" data-fold="${row.hidden[0]}"><text class="time" x="${GUTTER - 8}" y="${row.y - 5}">+${row.hidden.length}${title}</text></g>`
  const words = [row.quiet > 1e6 ? time(row.quiet) + ' later' : '', others].filter(Boolean).join(' · ')
  return `<g class="fold" data-fold="${row.hidden[0] || ''}"><text x="${GUTTER + 20}" y="${row.y}">⋯ ${escaped(words)}</text></g>`
}

// drawEvent adds an event, and the message that it receives.
function drawEvent(id, y, marks, front) {
  const e = event(id), x = laneX(e[NODE]), k = kind(e), isMessage = k === 'deliver' || k === 'drop'
  const classes = [story.has(id) ? 'story' : '', isWrong(id) ? 'wrong' : '', k === 'drop' ? 'lost' : '', e[NODE] ? '' : 'cluster'].join(' ')
  const label = (e[NODE] === 0 && k === 'fault' ? '⚡ ' : '') + (told.get(id) || words(e, id))
  let at = x + 12, anchor = 'start', room = width - at - 4
  if (e[NODE] === 0) {
    at = GUTTER + 20
    room = width - at
  } else if (isMessage && e[PEER] !== e[NODE]) {
    const from = laneX(e[PEER]), y1 = Math.min(yOf[e[CAUSE]] || y - 12, y), left = from < x, d = left ? -7 : 7
    const end = k === 'drop' ? x - (x - from) * 0.25 : x + (left ? -2 : 2)
    marks.push(`<g class="${classes}"><path d="M${from} ${y1 + 2} L${end} ${y + 2}${k === 'drop' ? 'm-5 -5 l10 10 m0 -10 l-10 10' : `m${d} -4 l${-d} 4 l${d} 4`}"/></g>`)
    anchor = left ? 'end' : 'start'
    at = end + (left ? -10 : 10)
    room = Math.abs(from - x) - 20
    if (room < 150) room = left ? at - GUTTER : width - at
  } else if (k === 'note' && e[PEER]) { // a statement of SQL, which stands for its packets
    const from = laneX(e[PEER]), d = from < x ? -7 : 7
    marks.push(`<g class="${classes}"><path d="M${from} ${y + 5} L${x} ${y + 5} m${d} -3 l${-d} 3 l${d} 3"/></g>`)
    at = Math.min(from, x) + 6
    room = width - at - 4
  } else if (room < 150) { // the last lane
    anchor = 'end'
    at = x - 12
    room = at - GUTTER
  }
  if (id === chosen) marks.unshift(`<rect class="chosen" x="0" width="${width}" y="${y - 15}" height="${ROW - 2}"/>`)
  front.push(`<g class="${classes}" data-event="${id}"><text class="time" x="${GUTTER - 8}" y="${y}">${time(e[AT])}</text>` +
    `<text x="${at}" y="${isMessage ? y - 3 : y}" text-anchor="${anchor}">${escaped(short(label, Math.floor(room / 6.2)))}<title>${escaped(label)}</title></text></g>`)
}

const isWrong = id => kind(event(id)) === 'violation' || (operations.get(id) && operations.get(id).wrong && operations.get(id).return === id)

// words says what an event is, in a few words.
function words(e, id) {
  const name = text(e, NAME), detail = text(e, DETAIL)
  switch (kind(e)) {
    case 'deliver': return name + content(e)
    case 'drop': return `${name} is lost${detail === 'lost' ? '' : ': ' + detail}`
    case 'invoke': return operations.get(id) ? operations.get(id).text : name
    case 'return': return operations.get(id) ? operations.get(id).answer : name
    case 'violation': return '✗ ' + (detail || name)
    case 'note': case 'role': return detail || name
    case 'fault end': return 'end: ' + detail
    case 'fault': return detail || name
    case 'boot': return 'starts'
    case 'crash': return 'crashes'
    case 'halt': return name === 'kill' ? 'is killed' : (name === 'stop' ? 'stops: ' : 'halts: ') + detail
    case 'timer': return 'a timer'
    default: return [kind(e), name, detail].filter(Boolean).join(' ')
  }
}

function content(e) {
  const detail = e[CAUSE] ? text(event(e[CAUSE]), DETAIL) : ''
  return detail && detail !== '{}' ? ': ' + detail : ''
}

// overview draws the whole run to scale.
function overview() {
  const end = Math.max(1, ...run.spans.map(s => s.ended), run.events.length ? run.events[order.at(-1)][AT] : 1)
  const w = $('overview').clientWidth || 1000, x = at => (at / end) * (w - 170)
  const bar = (s, y, h) => `<rect class="${s.kind}" x="${x(s.began)}" width="${Math.max(2, x(s.ended || end) - x(s.began))}" y="${y}" height="${h}"><title>${escaped(s.text || s.kind)}</title></rect>`
  const parts = [chart(x, end), `<rect x="0" y="16" width="${x(end)}" height="2" fill="var(--line)"/>`]
  for (const s of run.spans) if (s.kind === 'fault') parts.push(bar(s, 0, 8))
  for (const s of run.spans) if (s.kind === 'down' || s.kind === 'pause') parts.push(bar(s, 8, 6))
  for (const id of run.story) parts.push(`<rect x="${x(event(id)[AT])}" y="16" width="1.5" height="12" fill="var(${isWrong(id) ? '--red' : '--story'})"/>`)
  if (chosen) parts.push(`<rect x="${x(moment ?? event(chosen)[AT]) - 1}" y="0" width="3" height="30" fill="var(--red)"/>`)
  parts.push(`<text x="${x(end) + 6}" y="22" font-size="12" fill="var(--pale)">${time(end)}</text>`)
  parts.push(`<text x="${x(end) + 6}" y="46" font-size="12" fill="var(--pale)">messages sent</text>`)
  parts.push(`<text x="${x(end) + 6}" y="62" font-size="12" fill="var(--wait)">operations waiting</text>`)
  $('overview').innerHTML = parts.join('')
  afterOverview(x, end)
  $('overview').onclick = click => {
    const at = Math.min((click.offsetX / (w - 170)) * end, end)
    choose(nearest(at), true)
    moment = at
    overview()
  }
}

// chart draws how many messages were sent at each time, and how many operations waited for an answer.
function chart(x, end) {
  const bins = 160, sent = new Array(bins).fill(0), waiting = new Array(bins).fill(0), bin = at => Math.min(bins - 1, Math.floor((at / end) * bins))
  for (const e of run.events) if (kind(e) === 'send') sent[bin(e[AT])]++
  for (const o of run.operations) for (let i = bin(event(o.call)[AT]), last = o.return ? bin(event(o.return)[AT]) : bins - 1; i <= last; i++) waiting[i]++
  const line = (values, name, color) => {
    const most = Math.max(1, ...values), points = values.map((v, i) => `${x((i / bins) * end).toFixed(1)},${(72 - (v / most) * 36).toFixed(1)}`)
    return `<polyline points="${points.join(' ')}" fill="none" stroke="var(${color})"><title>${name}: up to ${most}</title></polyline>`
  }
  return line(sent, 'messages sent in each ' + time(end / bins), '--pale') + line(waiting, 'operations without an answer yet', '--wait')
}

// describe shows the event that was chosen, and the state of each server then.
function describe() {
  if (!chosen) return
  const e = event(chosen)
  const lines = [`${time(e[AT])}  ${laneName(e[NODE])}: ${kind(e)}`, words(e, chosen)]
  if (kind(e) === 'deliver' || kind(e) === 'drop') lines.push(`sent by ${laneName(e[PEER])} at ${time(event(e[CAUSE])[AT])}${text(event(e[CAUSE]), EFFECT) ? ' (' + text(event(e[CAUSE]), EFFECT) + ')' : ''}`)
  if (e[CAUSE]) lines.push(`because of: ${time(event(e[CAUSE])[AT])} ${laneName(event(e[CAUSE])[NODE])}: ${words(event(e[CAUSE]), e[CAUSE])}`)
  if (chosen === run.differs) lines.push('This is the first event that the other run does not have.')
  $('event').textContent = lines.join('\n')
  $('cause').disabled = !e[CAUSE]
  for (const button of $('lines').querySelectorAll('button')) button.classList.toggle('chosen', +button.dataset.event === chosen)

  const now = new Map(), before = new Map()
  const handler = kind(e) === 'deliver' || kind(e) === 'boot' || kind(e) === 'timer' ? chosen : e[CAUSE] // whose last event comes later
  for (const [id, node, status] of run.statuses) {
    if (id > chosen && (id > chosen + 1000 || !handler || node !== e[NODE] || (event(id)[CAUSE] !== handler && id !== handler))) {
      if (id > chosen + 1000) break
      continue
    }
    before.set(node, now.get(node))
    now.set(node, [run.texts[status], id])
  }
  const roles = new Map(run.spans.filter(s => s.kind === 'role' && s.began <= e[AT] && (!s.ended || s.ended > e[AT])).map(s => [s.node, s.text]))
  const down = new Set(run.spans.filter(s => s.kind === 'down' && s.began <= e[AT] && (!s.ended || s.ended > e[AT])).map(s => s.node))
  $('lanes').innerHTML = `<div style="width:${GUTTER}px"></div>` + run.lanes.map((l, i) => {
    const state = now.get(i + 1), old = before.get(i + 1) ? before.get(i + 1)[0].split(', ') : []
    const changed = state && state[1] >= (e[CAUSE] || chosen)
    const words = state && !down.has(i + 1) ? state[0].split(', ').map(w => (changed && !old.includes(w) ? `<mark>${escaped(w)}</mark>` : escaped(w))).join(', ') : ''
    const role = down.has(i + 1) ? 'down' : roles.get(i + 1)
    return `<div style="width:${lane}px"><strong>${escaped(l.name)}</strong>${role ? `<span class="role">${escaped(role)}</span> ` : ''}${words}</div>`
  }).join('')
}

function choose(id, scroll) {
  if (!id) return
  chosen = id
  moment = undefined
  if (!isShown(id)) {
    opened[id] = 1
    layout()
  }
  const y = yOf[id], box = $('run')
  if (scroll || y < box.scrollTop + 60 || y > box.scrollTop + box.clientHeight - 120) box.scrollTop = y - box.clientHeight / 2
  draw()
  overview()
  describe()
}

function step(by) {
  const shown = rows.filter(r => r.id), at = shown.findIndex(r => r.id === chosen)
  const next = shown[Math.min(Math.max(at + by, 0), shown.length - 1)]
  if (next) choose(next.id)
  return next && next.id !== shown.at(-1).id
}

let playing
function play() {
  clearInterval(playing)
  playing = playing ? undefined : setInterval(() => step(1) || play(), 700)
  $('play').textContent = playing ? 'pause' : 'play'
}

function search(text) {
  const wanted = text.toLowerCase()
  if (!wanted) return
  const start = order.indexOf(chosen - 1)
  for (let n = 1; n <= order.length; n++) {
    const id = order[(start + n) % order.length] + 1, e = event(id)
    if (!inner.has(kind(e)) && `${laneName(e[NODE])} ${kind(e)} ${words(e, id)}`.toLowerCase().includes(wanted)) return choose(id, true)
  }
}

$('diagram').onclick = click => {
  const group = click.target.closest('g')
  if (!group) return
  if (group.dataset.event) return choose(+group.dataset.event)
  const fold = rows.find(r => r.hidden && r.hidden[0] === +group.dataset.fold)
  if (!fold) return
  for (const id of fold.hidden) opened[id] = 1
  layout()
}
$('run').onscroll = () => requestAnimationFrame(draw)
onresize = layout
$('previous').onclick = () => step(-1)
$('next').onclick = () => step(1)
$('cause').onclick = () => choose(event(chosen)[CAUSE], true)
$('play').onclick = play
$('all').onchange = $('inner').onchange = layout
$('search').onkeydown = key => { if (key.key === 'Enter') search($('search').value) }
$('other').onclick = () => {
  show(run === runs[0] ? runs[1] : runs[0])
  name()
}
function name() {
  $('other').textContent = names[run === runs[0] ? 1 : 0]
  $('other').hidden = runs.length < 2
}

// openRuns shows a run, which can be compared with another one.
function openRuns(data) {
  runs = data
  if (runs.length > 1) {
    const parts = (r, i) => [AT, NODE, PEER].map(f => r.events[i][f]) + [KIND, NAME, DETAIL].map(f => r.texts[r.events[i][f]])
    let i = 0
    while (i < runs[0].events.length && i < runs[1].events.length && parts(runs[0], i) === parts(runs[1], i)) i++
    for (const r of runs) r.differs = i < r.events.length ? i + 1 : 0 // the first event that the other run does not have
  }
  show(runs[0])
  name()
}
onkeydown = key => {
  const control = key.target.closest && key.target.closest('input, select, textarea, button')
  if ((control && (control.tagName !== 'BUTTON' || key.key === ' ')) || key.ctrlKey || key.metaKey || key.altKey) return
  const action = { j: () => step(1), ArrowDown: () => step(1), k: () => step(-1), ArrowUp: () => step(-1), c: () => $('cause').click(), ' ': play, '/': () => $('search').focus() }[key.key]
  if (!action) return
  key.preventDefault()
  action()
}
if (runs.length) openRuns(runs)
