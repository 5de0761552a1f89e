// Makes a double click, or a key that is held, press a control once. Most controls change what is under the pointer, so a
// second press would remove the next action, show the solution, or take back the first press.

const CONTROLS = 'button, summary, a, [role=button]'

/** The controls that can be pressed again at once have the attribute data-repeats, or are inside an element with it. */
const repeaterOf = (/** @type {Element | undefined} */ control) => control?.closest('[data-repeats]')

const controlOf = (/** @type {Event} */ { target }) => (target instanceof Element && target.closest(CONTROLS)) || undefined

/** @param {Event} event */
function ignore(event) {
  event.preventDefault()
  event.stopPropagation()
}

export function ignoreRepeatedPresses() {
  /** @type {Element[]} what the first click has hit, and the elements around it; the page may have replaced some since */
  let first = []
  document.addEventListener('click', click => {
    const control = controlOf(click), repeater = repeaterOf(control)
    if (click.detail < 2) first = click.composedPath().filter(target => target instanceof Element)
    else if (control && !(repeater && first.includes(repeater))) ignore(click)
  }, { capture: true })
  document.addEventListener('keydown', key => {
    const control = controlOf(key)
    if (key.repeat && key.key === 'Enter' && control && !repeaterOf(control)) ignore(key)
  }, { capture: true })
}
