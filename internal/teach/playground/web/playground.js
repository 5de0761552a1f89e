// Puts the playground together, and opens what its address names.

import { fill, html } from '../../../report/page/web/dom.js'
import { Viewer } from '../../../report/page/web/viewer.js'
import { Bench } from './bench.js'
import { mountClaim, mountDeeds } from './claim.js'
import { Comparisons } from './comparisons.js'
import { button, chooser, offer } from './controls.js'
import { parse } from './exact.js'
import { mountHandles } from './handles.js'
import { mountMotion } from './motion.js'
import { mountMoves } from './moves.js'
import { Search } from './search.js'
import { newSettings } from './settings.js'
import { Simulator } from './simulator.js'

const status = html('output', { id: 'status', class: 'said' }, 'Loading the simulator…')
const brand = html('strong', { class: 'brand' }, 'Seedbed'), nav = html('nav', {}, brand, status)
const room = html('div', { id: 'room', hidden: true })
document.body.append(nav, room)

/** @param {string} words */
function say(words) { for (const output of document.querySelectorAll('.said')) output.textContent = words }

const simulator = new Simulator()
export const viewer = new Viewer(room, { heading: false, interactive: true })
export const bench = new Bench(simulator, viewer, say)
for (const mount of [mountClaim, mountDeeds, mountMoves, mountHandles, mountMotion]) mount(bench)

// A run that holds has hardly any key events, so stepping would skip the messages that one wants to act on. The
// heartbeats of a longer run would hide its operations instead.
const FEW_MESSAGES = 120
let level = 'story'
bench.listeners.push(() => {
  const isExplained = bench.now?.failed || viewer.run.marked.length
  const wanted = !isExplained && viewer.run.messages.length < FEW_MESSAGES ? 'messages' : 'story'
  const select = /** @type {HTMLSelectElement | null} */ (room.querySelector('.tools select'))
  if (!select || wanted === level) return
  select.value = level = wanted
  select.dispatchEvent(new Event('change'))
})

bench.inTurn(async () => {
  say('Loading the simulator…')
  const { scenarios = [], comparisons: known } = await simulator.ask({ list: true })
  if (!scenarios.length) throw new Error('This program has no scenarios.')
  const comparisons = new Comparisons(known), search = new Search(bench), settings = newSettings(bench, search, scenarios)
  const stop = button('stop', 'Stop', () => search.stop()) // a search goes on when the settings are closed
  stop.hidden = true
  bench.listeners.push(() => { stop.hidden = !bench.searching })
  const scenario = chooser('scenario', 'System'), variant = chooser('variant', 'Implementation')
  const more = button('more', 'Settings', () => {
    viewer.pause()
    settings.showModal()
  }, 'quiet')
  const first = () => bench.opening((scenarios.find(s => s.id === 'raft') ?? scenarios[0]).id)
  const compare = () => {
    bench.cancelSearch() // its result would replace the address of the comparison
    say('')
    history.pushState(null, '', location.hash)
    turnTo(true)
    comparisons.openChosen()
  }
  const tabs = [
    html('button', { type: 'button', id: 'to-claims', onclick: () => bench.inTurn(async () => {
      turnTo(false)
      await bench.run(bench.now?.run ?? await first(), { at: bench.now ? viewer.cursor.at : 'start' })
    }) }, 'Break a claim'),
    html('button', { type: 'button', id: 'to-comparisons', onclick: compare }, 'Compare designs'),
  ]
  /** @param {boolean} comparing */
  function turnTo(comparing) {
    for (const element of [room, scenario, variant, more]) element.hidden = comparing
    comparisons.element.hidden = comparisons.chooser.hidden = !comparing
    tabs.forEach((tab, i) => tab.setAttribute('aria-pressed', String(Boolean(i) === comparing)))
    if (comparing) viewer.pause()
    else comparisons.cancel()
  }
  fill(nav, brand, html('div', { class: 'segments' }, tabs), scenario, variant, comparisons.chooser, status, stop, more)
  document.body.append(comparisons.element, settings)

  comparisons.chooser.onchange = compare
  scenario.onchange = () => bench.start(scenario.value)
  variant.onchange = () => bench.vary(variant.value)
  bench.listeners.push(() => {
    if (!bench.now) return
    const { run, stage } = bench.now, variants = scenarios.find(s => s.id === run.scenario)?.variants ?? []
    const own = run.script ? stage.variant : ''
    offer(scenario, scenarios.map(s => [s.id, s.title]), run.scenario)
    offer(variant, [
      ...(own ? [] : [['', `${run.mistake || 'Your settings'}, seed ${run.seed}`]]),
      ...variants.map(v => [v.id, v.name]),
    ], own)
  })

  async function openAddress() {
    say('')
    let problem = ''
    try {
      const wanted = location.hash.length > 1 ? parse(decodeURIComponent(location.hash.slice(1))) : undefined
      if (wanted?.comparison && !(wanted['seedbed-playground'] > 3)) {
        turnTo(true)
        return comparisons.open(wanted)
      }
      turnTo(false)
      // The simulator checks the version, and a newer one may have other fields.
      if (wanted?.scenario || wanted?.['seedbed-playground']) {
        return await bench.run(wanted, { at: 'start', cursor: history.state?.cursor, address: 'replace' })
      }
      if (wanted !== undefined) throw new Error('it names no scenario')
    } catch (error) {
      problem = `The address can't be opened: ${error instanceof Error ? error.message : error}`
    }
    turnTo(false)
    // A wrong address stays, so that it can be corrected. A new entry in the history would keep Back from passing it.
    await bench.run(await first(), { at: 'start', address: problem ? 'keep' : 'replace' })
    say(problem)
  }
  addEventListener('popstate', () => bench.inTurn(openAddress))
  await openAddress()
})
