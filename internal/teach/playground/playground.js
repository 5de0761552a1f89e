'use strict'

// The playground: it changes an experiment, and the worker runs it again. The address of the page has the whole experiment, so the
// browser's Back undoes a change.
let worker, waiting = new Map(), requests = 0
let known, experiment, last = Promise.resolve()
let hunting = 0 // the number of the last hunt, 0 if none is running

const say = words => { $('status').textContent = words }

// restart starts the simulator, and drops what it is doing.
function restart() {
  if (worker) worker.terminate()
  waiting = new Map()
  worker = new Worker('worker.js')
  worker.onmessage = ({ data }) => {
    if (data.broken) return say('The simulator does not start: ' + data.broken)
    waiting.get(data.id)(JSON.parse(data.answer))
    waiting.delete(data.id)
  }
}
const ask = request => new Promise(resolve => {
  waiting.set(++requests, resolve)
  worker.postMessage({ id: requests, request: JSON.stringify(request) })
})

// compute runs an experiment, and compares it with the data of an earlier run if that is given. It reports whether the run is possible.
async function compute(next, before, remember = true) {
  const began = performance.now()
  say('running…')
  let answer = await ask({ run: next }), note = ''
  if (answer.error && answer.error.startsWith('plan entry') && !next.drawn) { // there are fewer servers now, for example
    answer = await ask({ run: { ...next, plan: undefined, drawn: true } })
    note = ' · the faults did not fit, so others were drawn'
  }
  if (answer.error) {
    say(answer.error)
    if (experiment) fill()
    return false
  }
  experiment = answer.run
  const address = '#' + encodeURIComponent(JSON.stringify(experiment))
  if (remember && address !== location.hash) history.pushState(null, '', address)
  names = ['after the change', 'before the change']
  openRuns(before ? [answer.page, before] : [answer.page])
  say(`${Math.round(performance.now() - began)} ms${note}`)
  return true
}

// inTurn does one thing after the other: each change begins with the result of the one before. A hunt makes way.
function inTurn(what) {
  if (hunting) {
    hunting = 0
    restart()
    last = Promise.resolve()
    $('hunt').textContent = 'find a failure'
  }
  last = last.then(what)
  return last
}

// change runs the experiment with a change, beside what it was.
const change = how => inTurn(() => {
  const next = structuredClone(experiment)
  next.plan = next.plan || []
  how(next)
  return compute(next, runs[0])
})

// begin runs a new experiment, whose faults are drawn.
const begin = fields => inTurn(() => {
  const { scenario, mistake, seed, parameters } = { ...experiment, ...fields }
  return compute({ scenario, mistake, seed, parameters, drawn: true })
})

const option = (value, text, title) => Object.assign(document.createElement('option'), { value, textContent: text, title: title || '' })

// fill shows the experiment in the form.
function fill() {
  const scenario = known.scenarios.find(s => s.id === experiment.scenario)
  $('scenario').replaceChildren(...known.scenarios.map(s => option(s.id, s.id, s.summary)))
  $('scenario').value = scenario.id
  $('mistake').replaceChildren(option('', 'no bug'), ...scenario.mistakes.map(m => option(m.id, m.id.split('.')[1], m.summary)))
  $('mistake').value = experiment.mistake || ''
  $('seed').value = experiment.seed
  $('parameters').replaceChildren(...scenario.parameters.map(p => {
    const label = document.createElement('label'), value = (experiment.parameters || {})[p.id] || ''
    const input = document.createElement(p.oneOf ? 'select' : 'input')
    if (p.oneOf) input.append(option('', p.default || 'default'), ...p.oneOf.map(v => option(v, v)))
    else input.placeholder = p.default
    input.value = value
    input.onchange = () => {
      const set = e => { e.parameters = { ...e.parameters, [p.id]: input.value } ; if (!input.value) delete e.parameters[p.id] }
      if (p.id === 'faults') begin({ parameters: { ...experiment.parameters, faults: input.value || p.default } })
      else change(set)
    }
    label.title = p.summary
    label.append(p.id, input)
    return label
  }))
  if (run !== runs[0]) return // the run before the change can't be changed
  $('plan').replaceChildren(...run.plan.map((text, i) => {
    const item = document.createElement('li'), remove = document.createElement('button')
    remove.textContent = '×'
    remove.title = 'remove this fault'
    remove.onclick = () => change(e => e.plan.splice(i, 1))
    item.append(remove, ' ' + text)
    return item
  }))
  $('plan').parentElement.hidden = false
  $('plan').parentElement.open = true
}

// ns returns a duration such as 1m2.5s in ns.
function ns(text) {
  const units = { h: 3.6e12, m: 6e10, s: 1e9, ms: 1e6, 'µs': 1e3, us: 1e3, ns: 1 }
  return [...(text || '0s').matchAll(/([\d.]+)(h|ms|m|s|µs|us|ns)/g)].reduce((sum, [, n, unit]) => sum + n * units[unit], 0)
}
const go = at => Math.round(at) + 'ns'

// hunt tries one seed after the other until a run fails, and makes that smaller.
async function hunt() {
  if (hunting) return inTurn(() => say('stopped'))
  await last
  const mine = hunting = requests + 1, first = experiment.seed + 1
  $('hunt').textContent = 'stop'
  const next = { ...experiment, drawn: true, plan: undefined, choices: undefined, overrides: undefined, seed: first }
  for (;;) {
    const answer = await ask({ hunt: next })
    if (mine !== hunting) return
    if (answer.error || answer.failed) {
      if (answer.failed) say(`seed ${answer.run.seed} fails; looking for a smaller run…`)
      const smaller = answer.failed ? await ask({ shrink: answer.run }) : answer
      if (mine !== hunting) return
      hunting = 0
      $('hunt').textContent = 'find a failure'
      return answer.failed ? compute(smaller.error ? answer.run : smaller.run) : say(answer.error)
    }
    next.seed = answer.next
    say(`${next.seed - first} runs hold`)
  }
}

// Press on the name of a server and release on another one to cut their link; click on a name to crash the server. Both happen at the time
// that is marked in the overview.
const laneAt = event => {
  const name = document.elementFromPoint(event.clientX, event.clientY)?.closest('#lanes strong')
  const n = name ? [...$('lanes').children].indexOf(name.parentElement) : 0
  return n > 0 && !run.lanes[n - 1].client ? n : 0
}
let pressed = 0
$('lanes').onpointerdown = event => { pressed = event.button === 0 ? laneAt(event) : 0 }
$('lanes').onpointerup = event => {
  const a = pressed, b = laneAt(event), at = go(moment ?? (chosen ? run.events[chosen - 1][AT] : 0))
  pressed = 0
  if (!a || !b) return
  if (a === b) change(e => e.plan.push({ at, for: '200ms', fault: 'crash', nodes: [a] }))
  else change(e => e.plan.push({ at, for: '500ms', fault: 'oneway', from: [a], to: [b] }, { at, for: '500ms', fault: 'oneway', from: [b], to: [a] }))
}

// Each fault has handles at its beginning and its end in the overview, which can be dragged.
afterOverview = (x, end) => {
  const few = 12 // more handles would be on top of each other
  if (!experiment || run !== runs[0] || (experiment.plan || []).length > few) return
  const handle = (i, side, at) => `<circle class="handle" data-fault="${i}" data-side="${side}" cx="${x(Math.min(at, end))}" cy="6" r="5"><title>${escaped(run.plan[i] || '')}: drag to change its ${side}</title></circle>`
  const handles = (experiment.plan || []).map((f, i) => (f.for ? handle(i, 'beginning', ns(f.at)) + handle(i, 'end', ns(f.at) + ns(f.for)) : ''))
  $('overview').insertAdjacentHTML('beforeend', `<g>${handles.join('')}</g>`)
  $('overview').onpointerdown = event => {
    const handle = event.target.closest('.handle')
    if (!handle) return
    $('overview').setPointerCapture(event.pointerId)
    $('overview').onpointermove = move => handle.setAttribute('cx', move.offsetX)
    $('overview').onpointerup = up => {
      $('overview').onpointermove = $('overview').onpointerup = null
      const shortest = 1e6, to = Math.max((up.offsetX / x(end)) * end, 0)
      change(e => {
        const f = e.plan[handle.dataset.fault], began = ns(f.at), ended = began + ns(f.for)
        if (handle.dataset.side === 'beginning') f.at = go(Math.min(to, ended - shortest))
        f.for = go(Math.max((handle.dataset.side === 'end' ? to : ended) - ns(f.at), shortest))
      })
    }
  }
}

afterShow = () => { if (experiment) fill() }

$('experiment').onsubmit = event => event.preventDefault()
$('scenario').onchange = () => begin({ scenario: $('scenario').value, mistake: '', parameters: undefined })
$('mistake').onchange = () => change(e => { e.mistake = $('mistake').value })
$('seed').onchange = () => begin({ seed: Math.max(0, Math.floor(Number($('seed').value)) || 0) })
$('hunt').onclick = hunt

// open runs the experiment of the address, or else the first one.
async function openAddress() {
  const small = known.scenarios.some(s => s.id === 'raft') ? {
    scenario: 'raft', mistake: 'raft.staleLeaderRead', seed: 1244, parameters: { nodes: '3', clients: '2', operations: '20', span: '1s' },
    plan: [{ at: '300ms', for: '500ms', fault: 'isolate', node: 1 }],
  } : { scenario: known.scenarios[0].id, seed: 0, drawn: true }
  let wanted
  try {
    wanted = location.hash.length > 1 && JSON.parse(decodeURIComponent(location.hash.slice(1)))
    // The simulator checks the version, and a newer one may have other fields.
    if (location.hash.length > 1 && !(wanted?.scenario || wanted?.['seedbed-playground'])) {
      throw new Error('it names no scenario')
    }
  } catch (error) {
    await compute(small)
    return say('The address has no experiment: ' + error.message)
  }
  if (wanted && !(await compute(wanted, undefined, false))) {
    const why = $('status').textContent
    if (!experiment) await compute(small)
    say('The address has an impossible experiment: ' + why)
  } else if (!wanted) await compute(small)
}
onpopstate = () => inTurn(openAddress)

async function start() {
  const began = performance.now()
  restart()
  known = await ask({ list: true })
  await openAddress()
  for (let i = 0; i < 5; i++) await ask({ run: experiment }) // browsers make code faster that has run a few times
  self.loaded = performance.now() - began
}
start()
