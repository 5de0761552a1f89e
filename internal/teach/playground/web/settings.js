// The dialog with what a first visit doesn't need: all bugs, seeds, parameters, the plan, hunting and downloads.

import { fill, html, icon } from '../../../report/page/web/dom.js'
import { shareStop } from '../../../report/page/web/focus.js'
import { button, chooser, offer } from './controls.js'

const LAST_SEED = 2n ** 64n - 1n

/**
 * @param {import('./bench.js').Bench} bench
 * @param {import('./search.js').Search} search
 * @param {import('./simulator.js').Scenario[]} scenarios
 */
export function newSettings(bench, search, scenarios) {
  const mistake = chooser('mistake', 'Injected bug'), about = html('p', { class: 'muted' })
  const seed = html('input', { id: 'seed', class: 'field', inputmode: 'numeric' })
  const parameters = html('div', { id: 'parameters', class: 'fields' }), plan = html('ul', { id: 'plan' })
  /** @type {Record<string, string>} what was entered since the dialog has opened, even if the run has refused it */
  let entered = {}
  const scenario = () => scenarios.find(s => s.id === bench.now?.run.scenario)
  /** @type {(how: (e: import('./simulator.js').Experiment) => void) => unknown} */
  const change = how => bench.change(how, { compare: true })
  /** @type {(fields: Partial<import('./simulator.js').Experiment>) => unknown} */
  const draw = fields => bench.inTurn(async () => {
    if (!bench.now) return
    const { scenario, mistake, seed, parameters, linearizable } = { ...bench.now.run, ...fields }
    await bench.run({ scenario, mistake, seed, parameters, linearizable, drawn: true }, { at: 'start' })
  })

  mistake.onchange = () => change(e => {
    e.mistake = mistake.value
    if (!e.script) return
    if (e.mistake) e.script.noCheckQuorum = false
    e.script.claimOf = e.mistake ? undefined : bench.now?.stage.variant
    for (const need of scenario()?.mistakes.find(m => m.id === e.mistake)?.needs ?? []) {
      delete entered[need.parameter]
      e.parameters = { ...e.parameters, [need.parameter]: need.value }
    }
  })
  const checkSeed = () => {
    const isValid = /^\s*\d+\s*$/.test(seed.value) && BigInt(seed.value) <= LAST_SEED
    if (!isValid) bench.say(`A seed is a whole number from 0 to ${LAST_SEED}.`)
    return isValid
  }
  seed.onchange = () => {
    if (!checkSeed()) return
    const value = BigInt(seed.value)
    if (bench.now?.run.script) change(e => { e.seed = value })
    else draw({ seed: value })
  }
  // The result of a search is behind the dialog.
  const closeAfter = async (/** @type {Promise<boolean>} */ hasResult) => await hasResult && dialog.close()
  const hunt = button('hunt', '', () => (bench.searching ? search.stop() : checkSeed() && closeAfter(search.hunt(entered))),
    'primary')
  const shrink = button('shrink', 'Shrink this failure', () => closeAfter(search.shrink()))
  const repro = button('repro', 'Download the repro file', () =>
    bench.download('repro', `${scenario()?.id}.repro.json`))
  const noRepro = html('p', { id: 'no-repro', class: 'muted' },
    'A repro file can\'t hold the requests of a start, or your actions. "Find a failure" gives a run that has one.')
  const status = html('output', { class: 'said' })
  /** @type {HTMLDialogElement} */
  const dialog = html('dialog', { id: 'settings', 'aria-labelledby': 'settings-title' },
    html('div', { class: 'bar' }, html('h2', { id: 'settings-title' }, 'Settings and search'),
      button('close', 'Close', () => dialog.close())),
    html('div', { class: 'fields' },
      html('label', {}, 'Injected bug', mistake), html('label', {}, 'Seed', seed)), about,
    html('h3', {}, 'Let the simulator search'),
    html('div', { class: 'offers' }, hunt, button('draw', 'Draw operations and faults', () => draw({})), shrink),
    status, html('h3', {}, 'Parameters'), parameters, plan,
    html('h3', {}, 'Keep this run'), html('p', { class: 'muted' }, 'The address of this page has the whole run.'),
    html('div', { class: 'offers' },
      button('download', 'Download its page', () => bench.download('page', `${scenario()?.id}.html`)), repro), noRepro)

  function show() {
    const known = scenario()
    if (!bench.now || !known) return
    const { run, page, failed } = bench.now, focused = dialog.contains(document.activeElement) && document.activeElement
    offer(mistake, [['', 'none'], ...known.mistakes.map(m => [m.id, m.id])], run.mistake ?? '')
    about.textContent = known.mistakes.find(m => m.id === run.mistake)?.summary ?? known.summary
    seed.value = String(run.seed)
    hunt.textContent = bench.searching ? 'Stop' : 'Find a failure'
    shrink.disabled = !failed || bench.searching
    repro.disabled = Boolean(run.script || run.actions)
    noRepro.hidden = !repro.disabled
    fill(parameters, known.parameters.filter(p => !(run.linearizable && p.id === 'linearizable')).map(p => {
      const id = `parameter-${p.id}`, used = run.parameters?.[p.id] ?? ''
      const value = entered[p.id] ?? used
      const needs = known.mistakes.find(m => m.id === run.mistake)?.needs
      const placeholder = needs?.find(n => n.parameter === p.id)?.value ?? p.default
      const input = p.oneOf ? chooser(id, p.id) : html('input', { id, class: 'field', value, placeholder })
      if (input instanceof HTMLSelectElement) {
        const words = (p.oneOf ?? []).filter(word => word !== 'deploy') // a browser runs no programs
        offer(input, [['', placeholder && p.id !== 'faults' ? `(${placeholder})` : '(default)'],
          ...words.map(word => [word, word])], value)
      }
      input.title = p.summary
      input.setAttribute('aria-invalid', String(value !== used))
      input.onchange = () => {
        entered[p.id] = input.value
        const next = { ...bench.now?.run.parameters, [p.id]: input.value }
        if (!input.value) delete next[p.id]
        if (p.id === 'faults') draw({ parameters: next })
        else change(e => { e.parameters = next })
      }
      return html('label', {}, p.id, input)
    }))
    fill(plan, (run.plan ?? []).map((_, i) => html('li', {}, html('button', {
      type: 'button', class: 'button square quiet', 'aria-label': `Remove the fault ${page.plan[i]}`,
      onclick: () => change(e => e.plan?.splice(i, 1)),
    }, icon('cross')), page.plan[i])))
    if (focused && focused.id) document.getElementById(focused.id)?.focus()
  }
  shareStop(plan, 'button')
  bench.listeners.push(show)
  dialog.onclose = () => {
    entered = {}
    show()
  }
  return dialog
}
