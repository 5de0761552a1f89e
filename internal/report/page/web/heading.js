// The top of the page: the verdict, what went wrong, and which run this is.

import { abridged } from './abridge.js'
import { withCitations } from './citations.js'
import { counterpart } from './compare.js'
import { html, icon } from './dom.js'
import { count, time } from './format.js'
import { answer, capitalized, gist, unnumbered } from './words.js'

/** @typedef {import('./run.js').Run} Run */

const MOST_ROLES = 6

/**
 * @param {Run} run
 * @param {Run | undefined} other
 */
function headline(run, other) {
  const { verdict, cause, headline, operations } = run.data
  if (cause) return `Cause: ${unnumbered(run, cause)}`
  if (verdict !== 'holds') return unnumbered(run, headline || 'the checks could not decide')
  if (run.data.recorded) return run.data.recorded
  const same = other && counterpart(run, other)
  if (same) return `no check fails, and ${run.name(run.event(same.call).node)} sees ${answer(same)}`
  return `no check fails in ${operations.length ? `${count(operations.length, 'operation')} and ` : ''}${time(run.end)}`
}

/**
 * The steps in which the injected bug acts, or what the correct code does instead.
 * @param {Run} run
 */
export function drawMarked(run) {
  const [first] = run.marked
  if (!first) return undefined
  const isBug = first.mark === 'bug'
  const steps = run.marked.map(line => {
    const text = line.difference ? unnumbered(run, line.difference) : gist(run, line)
    if (line.step && isBug) return `In step ${line.step}, ${text}.`
    return line.event ? `At ${time(line.at)}, ${text}.` : `${capitalized(run, text)}.`
  })
  return html('p', { id: 'marked', class: first.mark }, html('strong', {}, isBug ? 'The bug: ' : 'Instead: '),
    withCitations(run, steps.join(' ')))
}

/**
 * The faults that the failure needs, or that it needs none.
 * @param {Run} run
 */
function drawNeeds(run) {
  const { heading, faults = [] } = run.data.needs
  const items = faults.map(({ label, text }) => html('span', {}, html('strong', {}, `${label} `), withCitations(run, text)))
  return heading && abridged(html('p', { id: 'needs' }, html('span', {}, heading)), items, 'fault')
}

/**
 * Who has taken which role in which step, as an outline of a failure that needs several changes of leader.
 * @param {Run} run
 */
function drawRoles(run) {
  const roles = run.spans.filter(s => s.kind === 'role').flatMap(s => {
    const step = run.lineOf.get(s.first ?? 0)?.step
    return step ? [`${run.name(s.node)} is ${s.text} (step ${step})`] : []
  })
  const isOutline = run.data.violation && roles.length > 2 && roles.length <= MOST_ROLES
  return isOutline && html('p', { id: 'roles', class: 'muted' }, html('strong', {}, 'Roles: '), withCitations(run, roles.join(', ')))
}

/**
 * @param {Run} run
 * @param {Run | undefined} other with which it is compared
 */
export function drawHeading(run, other) {
  const { verdict, property, scenario, seed, mistake, proof, cause, recorded } = run.data
  const [tone, name] = verdict === 'holds' ? ['good', /** @type {const} */ ('check')] :
    verdict === 'violated' ? ['bad', /** @type {const} */ ('cross')] : ['fault', /** @type {const} */ ('question')]
  const text = capitalized(run, headline(run, other))
  const further = proof && abridged(html('p', { class: 'proof' }),
    proof.split('\n').map(line => html('span', {}, withCitations(run, line))), 'line')
  return [
    html('p', { class: 'verdict' },
      html('span', { class: `badge ${tone}` }, icon(name), verdict[0].toUpperCase() + verdict.slice(1)),
      property && html('strong', {}, property), html('span', { class: 'muted' }, seed ? `${scenario}, seed ${seed}` : scenario)),
    html('h1', { class: text.length > 125 ? 'long' : '', title: text.length > 220 && text }, withCitations(run, text)),
    !cause && further,
    html('p', { class: 'reason muted' },
      cause && html('span', { class: 'result' }, html('strong', {}, 'Result: '),
        withCitations(run, `${unnumbered(run, run.data.headline).replace(/\.$/, '')}. `)),
      recorded && verdict === 'violated' && recorded,
      mistake && [html('strong', {}, 'Injected bug: '), mistake]),
    cause && further, drawNeeds(run), drawMarked(run), drawRoles(run),
  ]
}
