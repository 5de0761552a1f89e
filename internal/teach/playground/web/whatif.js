// Puts the page together on which one changes a saved run of nodes.

import { fill, html, icon } from '../../../report/page/web/dom.js'
import { time } from '../../../report/page/web/format.js'
import { Viewer } from '../../../report/page/web/viewer.js'
import { message } from '../../../report/page/web/words.js'
import { button } from './controls.js'
import { newMenu } from './menu.js'
import { Revision } from './revision.js'

/** @typedef {import('./menu.js').Item} Item */
/** @typedef {import('./revision.js').Fault} Fault */

const status = html('output', { id: 'status', class: 'said' }, 'Running the saved steps…')
const offers = html('div', { class: 'offers' }), room = html('div', { id: 'room', hidden: true })
document.body.append(html('nav', {}, html('strong', { class: 'brand' }, 'Seedbed'), html('span', {}, 'What if?'), status, offers), room)

export const viewer = new Viewer(room, { interactive: true, short: false })
export const revision = new Revision(viewer, words => { status.textContent = words })
const [menu, open] = newMenu(revision)

/** Where the next change happens, in words. */
const place = () => (viewer.stepNumber ? `after step ${viewer.stepNumber}` : `at ${time(viewer.cursor.at)}`)

/** @param {number} send the event of its sending */
function nameMessage(send) {
  const { run } = viewer, e = run.event(send)
  return `${message(e)[0]} from ${run.name(e.node)} to ${run.name(e.peer)}`
}

/**
 * What has become of a message, in words.
 * @param {number} send
 */
function fateOf(send) {
  const { run } = viewer, arrival = run.messages.find(m => m.send === send && m.end && !m.lost)
  if (!arrival) return 'does not arrive'
  const step = run.lineOf.get(arrival.end)?.step
  return step ? `arrives in step ${step}` : `arrives at ${time(arrival.arrives)}`
}

/**
 * @param {Element} anchor
 * @param {number} send
 */
function openMessage(anchor, send) {
  const { run } = viewer, { after } = revision, content = message(run.event(send))[1]
  const hasArrived = run.messages.some(m => m.send === send && m.end && !m.lost && m.end <= after)
  const arrives = run.messages.some(m => m.send === send && !m.lost)
  /** @type {Item[]} */
  const items = [
    ['deliver', `Deliver it ${hasArrived ? 'again ' : ''}${place()}`, () => revision.add({ do: 'deliver', event: send, after })],
  ]
  if (arrives) items.push(['drop', 'Drop it', () => revision.add({ do: 'drop', event: send })])
  open(anchor, `${nameMessage(send)} ${fateOf(send)}${content ? `: ${content}` : ''}`,
    revision.now?.messages.includes(send) ? items : [])
}

/**
 * Offers the messages that have been sent by the cursor, the latest first.
 * @param {Element} anchor
 * @param {string} title
 * @param {(send: import('../../../report/page/web/run.js').RunEvent) => boolean} matches
 */
function openMessages(anchor, title, matches) {
  const MOST = 60
  const { run } = viewer, { after } = revision
  // The cursor is at the first event of a step, which sends its messages after that.
  const sent = (revision.now?.messages ?? []).map(id => run.event(id)).filter(e => (e.id <= after || e.cause === after) && matches(e))
  open(anchor, title, sent.slice(-MOST).reverse().map(e => {
    const step = run.lineOf.get(e.id)?.step
    const text = `${nameMessage(e.id)}, sent ${step ? `in step ${step}` : `at ${time(e.at)}`}, ${fateOf(e.id)}`
    return ['choose', text, () => openMessage(anchor, e.id)]
  }))
}

viewer.on('message', ({ send, element }) => openMessage(element, send))
viewer.on('link', ({ from, to, element }) => openMessages(element, `Between ${viewer.run.name(from)} and ${viewer.run.name(to)}`,
  e => [from, to].includes(e.node) && [from, to].includes(e.peer)))
viewer.on('node', ({ node, element }) => {
  const { run, cursor } = viewer, { after } = revision
  const isDown = run.spansOf[node].some(s => s.kind === 'down' && (s.first ?? 0) <= after && s.began <= cursor.at &&
    (s.last ? after < s.last : true))
  const choices = isDown ? [['restart', 'Restart']] :
    [['crash', 'Crash'], ['reboot', 'Crash and restart'], ['timer', 'Fire its next timer']]
  const possible = run.nodes[node - 1].client ? choices.filter(([verb]) => verb === 'timer') : choices
  open(element, `${run.name(node)}, ${place()}`, [
    ...possible.map(([verb, text]) => /** @type {Item} */ ([verb, text, () => revision.add({ do: verb, node, after })])),
    ['messages', 'Messages to it…', () => openMessages(element, `To ${run.name(node)}`, e => e.peer === node)],
  ])
})

const messages = button('messages', 'Messages…', () => openMessages(messages, 'Sent so far', () => true), 'quiet')
const hint = html('span', { class: 'muted' })
fill(viewer.slots.tools, html('div', { class: 'wait' }, hint, messages), menu)
viewer.on('cursor', () => { hint.textContent = revision.obstacle || `Press a node or a message to act ${place()}.` })

/** @type {Map<string | undefined, boolean>} whether the user wants to see the parts of a fault, by its label */
const showsParts = new Map()

/**
 * @param {Fault} fault
 * @param {{isPart?: boolean, toggle?: HTMLElement}} options
 */
function drawRow({ label, text, event }, { isPart, toggle }) {
  return html('li', { class: isPart && 'part' },
    html('button', { type: 'button', class: 'change', onclick: () => viewer.select(event) },
      label && html('strong', {}, `${label} `), text),
    toggle,
    html('button', {
      type: 'button', class: 'button square quiet', 'data-do': 'remove', title: 'Remove', 'aria-label': `Remove ${text}`,
      onclick: () => revision.add({ do: 'remove', fault: text, event }),
    }, icon('cross')))
}

/**
 * The row of a fault, and those of its parts. They are folded unless the fault is alone, since they would hide the others.
 * @param {Fault} fault
 * @param {boolean} isAlone
 */
function drawFault(fault, isAlone) {
  if (!fault.parts) return [drawRow(fault, {})]
  const parts = fault.parts.map(part => drawRow(part, { isPart: true }))
  const toggle = html('button', { type: 'button', class: 'button quiet', 'data-do': 'parts' }, `${parts.length} parts`)
  /** @param {boolean} isShown */
  const show = isShown => {
    toggle.setAttribute('aria-expanded', String(isShown))
    for (const part of parts) part.hidden = !isShown
  }
  toggle.onclick = () => {
    const isShown = toggle.getAttribute('aria-expanded') !== 'true'
    showsParts.set(fault.label, isShown)
    show(isShown)
  }
  show(showsParts.get(fault.label) ?? isAlone)
  return [drawRow(fault, { toggle }), ...parts]
}

/** @param {import('./revision.js').Consequence} consequence */
function drawConsequence({ text, messages }) {
  if (!messages) return html('p', { class: 'said also' }, `Also: ${text}`)
  return html('details', { class: 'said also' }, html('summary', {}, `Also: ${text}`), messages.map(line => html('p', {}, line)))
}

/** @param {import('./revision.js').Answer['deeds'][number]} deed */
const drawDeed = ({ text, missed, also = [] }) => html('li', {}, html('div', { class: 'change' }, text,
  missed && html('span', { class: 'said' }, ` → No effect: ${missed}`), also.map(drawConsequence)))

/** @type {(id: string, title: string, items: HTMLElement[], count?: number) => HTMLElement | false} */
const drawList = (id, title, items, count = items.length) => count > 0 &&
  html('details', { class: 'deeds', open: true }, html('summary', {}, `${title} (${count})`), html('ol', { id, tabindex: 0 }, items))

function drawChanges() {
  const { now, edits } = revision
  if (!now) return
  const isShown = viewer.run.data === now.page
  fill(viewer.slots.side, isShown && [
    drawList('faults', 'Faults', now.faults.flatMap(fault => drawFault(fault, now.faults.length === 1)), now.faults.length),
    drawList('deeds', 'Your changes', now.deeds.map(drawDeed)),
    drawList('not-tested', 'Not tested', (now.notTested ?? []).map(text => html('li', {}, html('span', { class: 'change' }, text)))),
  ])
  // The last change comes into view with its first line, which its consequences follow.
  const last = viewer.slots.side.querySelector('#deeds > li:last-child'), deeds = last?.parentElement
  if (last && deeds) deeds.scrollTop = last.getBoundingClientRect().top - deeds.getBoundingClientRect().top
  const list = !now.listed && Boolean(now.page.violation) &&
    button('list', 'Shorten to a list of steps', () => revision.add({ do: 'list' }))
  fill(offers, list, edits.length > 0 && [
    button('undo', 'Undo', () => revision.keep(edits.length - 1)),
    button('reset', 'Start over', () => revision.keep(0)),
    button('save', 'Save as a test', () => revision.save(), 'primary'),
  ])
}

viewer.slots.side.classList.add('revision')
// The steps below follow the cursor, and would scroll these lists away if they were in their box.
viewer.slots.side.closest('.panel')?.prepend(viewer.slots.side)
viewer.on('run', () => {
  room.hidden = false
  drawChanges()
})
addEventListener('popstate', () => revision.openAddress())
revision.openAddress()
