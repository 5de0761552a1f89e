// Makes the page fit for a keyboard: a list is one stop for Tab, and the focus outlives the control that has it.

const CONTROLS = 'button, summary, a[href], input, select, [tabindex]'

/** @typedef {HTMLElement | SVGElement} Control */

/** @type {(parent: Element, selector?: string) => Control[]} */
const controlsIn = (parent, selector = CONTROLS) => /** @type {Control[]} */ ([...parent.querySelectorAll(selector)])

/** @param {Element} control */
const isUsable = control => control.checkVisibility() && !control.matches(':disabled')

/**
 * Makes some controls a single stop for Tab. The keys ↑, ↓, Home and End move among them.
 * @param {Element} parent
 * @param {string} selector of the controls in it
 */
export function shareStop(parent, selector) {
  const members = () => controlsIn(parent, selector).filter(isUsable)
  // The members are redrawn all the time, so the stop is only chosen when the browser is about to look for it.
  document.addEventListener('keydown', key => {
    if (key.key !== 'Tab') return
    const all = members(), isCurrent = (/** @type {Element} */ e) => e.matches('[aria-current=step], .current *')
    const stop = all.find(e => e === document.activeElement) ?? all.find(isCurrent) ?? all[0]
    for (const member of all) {
      member.tabIndex = member === stop ? 0 : -1
      member.toggleAttribute('data-shares-stop', all.length > 1)
    }
  }, { capture: true })
  parent.addEventListener('keydown', event => {
    const key = /** @type {KeyboardEvent} */ (event), all = members(), place = all.findIndex(e => e === key.target)
    const next = { ArrowUp: place - 1, ArrowDown: place + 1, Home: 0, End: all.length - 1 }[key.key]
    if (place < 0 || next === undefined || key.altKey || key.ctrlKey || key.metaKey) return
    key.preventDefault()
    all[next]?.focus()
  })
}

/**
 * Where a control is: how many others come before it in each of the elements around it, from the inside out.
 * @param {Element} control
 */
function placeOf(control) {
  const places = []
  for (let parent = control.parentElement; parent; parent = parent.parentElement) {
    places.push({ parent, index: controlsIn(parent).findIndex(other => other === control) })
  }
  return { control, places }
}

/**
 * The control that has taken the place of one that is gone, or else the nearest one.
 * @param {ReturnType<typeof placeOf>} place
 */
function successorOf({ control, places }) {
  const redrawn = control.id && document.getElementById(control.id)
  if (redrawn && isUsable(redrawn)) return redrawn
  for (const { parent, index } of places) {
    const all = controlsIn(parent), nearest = all.slice(index).find(isUsable) ?? all.filter(isUsable).at(-1)
    if (nearest) return nearest
  }
  return undefined
}

/** Passes the focus on whenever the control at which the keyboard is gets removed, hidden or disabled. */
export function keepFocusInPage() {
  /** @type {ReturnType<typeof placeOf> | undefined} there is none while the user points */
  let last
  const remember = () => { last = placeOf(document.activeElement ?? document.body) }
  document.addEventListener('keydown', remember, { capture: true })
  document.addEventListener('focusin', () => last && remember())
  document.addEventListener('pointerdown', () => { last = undefined }, { capture: true })
  new MutationObserver(() => {
    if (!last || isUsable(last.control)) return
    const isLost = document.activeElement === document.body || document.activeElement === last.control
    if (isLost) successorOf(last)?.focus({ preventScroll: true })
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['class', 'disabled', 'hidden', 'open'] })
}
