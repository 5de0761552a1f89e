// The claim, what has become of it, and the list of what the user has done.

import { fill, html, icon } from '../../../report/page/web/dom.js'
import { time } from '../../../report/page/web/format.js'
import { drawMarked } from '../../../report/page/web/heading.js'
import { capitalized, unnumbered } from '../../../report/page/web/words.js'
import { button } from './controls.js'
import { nanoseconds } from './simulator.js'

const FEW_STEPS = 5

const OUTCOMES = /** @type {const} */ ({
  holds: ['good', 'check', 'Holds in this run'],
  broken: ['bad', 'cross', 'Claim broken'],
  other: ['bad', 'cross', 'Another check fails'],
  unknown: ['fault', 'question', 'Undecided'],
})

/** @param {import('./bench.js').Bench} bench */
export function mountClaim(bench) {
  const { viewer } = bench, words = html('div', { class: 'words-of-claim', 'aria-live': 'polite' })
  const offers = html('div', { class: 'offers' })
  fill(viewer.slots.header, html('div', { class: 'claim' }, words, offers))
  let hinted = ''
  const draw = () => {
    if (!bench.shown) return
    const { stage, run, page, failed } = bench.shown, [tone, sign, verdict] = OUTCOMES[stage.outcome]
    const key = `${run.scenario}/${stage.variant}`, { solution } = stage
    const invitation = stage.menu.operations?.length ? 'Press a client to send a request, and' : 'Press'
    const marked = drawMarked(viewer.run), why = failed ? stage.why : marked && stage.whySafe
    const below = failed ? capitalized(viewer.run, unnumbered(viewer.run, page.cause || page.headline)) :
      stage.why || (hinted === key ? stage.hint : `${invitation} a server, a link or a message to make it fail.`)
    fill(words,
      html('div', { class: 'line' },
        html('h1', {}, html('q', {}, stage.claim),
          !failed && !marked && html('span', { class: 'dare' }, ' Can you break it?')),
        html('span', { id: 'verdict', class: `badge ${tone}` }, icon(sign), verdict)),
      (failed || !marked) && html('p', { id: 'below', class: failed ? 'wrong' : hinted === key ? '' : 'muted' }, below),
      marked,
      stage.notTested && html('p', { id: 'not-tested', class: 'muted' }, `Not tested: ${stage.notTested.join('; ')}.`),
      why && html('p', { id: 'why' }, html('strong', {}, 'Why: '), why))
    const focused = offers.contains(document.activeElement) && document.activeElement?.id
    const hint = () => {
      hinted = key
      draw()
    }
    fill(offers, bench.shown === bench.now && [
      bench.canUndo && button('undo', 'Undo', () => bench.undo()),
      (run.actions || !run.script) && button('reset', 'Start over', () => bench.startOver()),
      !failed && !marked && hinted !== key && button('hint', 'Hint', hint),
      !failed && hinted === key && solution &&
        button('solve', 'Show me', () => bench.solve()),
      failed && stage.corrected &&
        button('correct', run.mistake ? 'Without the bug' : 'With safe settings',
          () => bench.correct(), 'primary'),
      bench.faulty && button('faulty', bench.faulty.mistake ? 'With the bug' : 'With weaker settings', () => bench.restoreBug()),
    ])
    const buttons = [...offers.querySelectorAll('button')]
    if (focused) (buttons.find(b => b.id === focused) ?? buttons.at(-1))?.focus()
  }
  bench.listeners.push(draw)
  viewer.on('run', draw)
}

/** @param {import('./bench.js').Bench} bench */
export function mountDeeds(bench) {
  const { viewer } = bench, list = html('ol', { id: 'deeds' })
  const title = html('summary'), box = html('details', { class: 'deeds' }, title, list)
  // The steps below follow the cursor, and would scroll this list away if it were in their box.
  viewer.slots.side.closest('.panel')?.prepend(viewer.slots.side)
  fill(viewer.slots.side, box)
  viewer.on('run', () => {
    if (!bench.shown) return
    const { stage, run, failed } = bench.shown, actions = run.actions ?? []
    title.textContent = `What you did (${actions.length})`
    // The steps that explain a run need the room, unless they are few.
    const steps = viewer.run.data.lines.filter(l => !l.routine).length
    box.open = failed ? steps <= FEW_STEPS : !viewer.run.marked.length
    fill(list, stage.deeds.map((deed, i) => {
      const at = nanoseconds(actions[i].at), result = deed.missed ? `No effect: ${deed.missed}` : deed.answer
      const answer = result?.includes(' -> ') ? result.slice(result.indexOf(' -> ') + 4) : result
      return html('li', {},
        html('button', { type: 'button', class: 'deed', onclick: () => viewer.seek(at) },
          html('span', { class: 'when' }, time(at)),
          html('span', {}, deed.text, answer && html('span', { class: 'muted' },
            ` → ${deed.text.includes(answer) && !result?.includes(' -> ') ? 'done' : answer}`,
            deed.answered !== undefined && ` at ${time(deed.answered)}`))),
        html('button', {
          type: 'button', class: 'button square quiet', 'aria-label': `Take back: ${deed.text}`,
          onclick: () => bench.remove(i),
        }, icon('cross')))
    }), !actions.length && html('li', { class: 'muted' }, 'Nothing yet. You act at the time of the cursor.'))
    list.scrollTop = list.scrollHeight
  })
  document.addEventListener('keydown', key => {
    const typing = key.target instanceof Element && key.target.closest('input, dialog')
    if (key.key === 'z' && (key.ctrlKey || key.metaKey) && !typing && viewer.slots.header.offsetWidth) bench.undo()
  })
}
