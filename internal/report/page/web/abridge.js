// Shortens a list to the room that the page has for it, and says how much is left out.

import { html, onResize } from './dom.js'
import { count } from './format.js'

/**
 * Hides the last items of a list if it has more lines than its CSS property --lines allows, and adds a button that
 * shows them. A scrollbar would not do, since many systems draw none until one scrolls.
 * @param {HTMLElement} list
 * @param {HTMLElement[]} items are added to it; the first one is always shown
 * @param {string} noun for one of them
 */
export function abridged(list, items, noun) {
  let isOpen = false
  const toggle = html('button', { type: 'button', class: 'rest', hidden: true, onclick: () => {
    isOpen = !isOpen
    fit()
  } })

  function fit() {
    const style = getComputedStyle(list)
    const room = (Number(style.getPropertyValue('--lines')) + 0.5) * parseFloat(style.lineHeight)
    for (const item of items) item.hidden = false
    toggle.hidden = !isOpen
    toggle.textContent = 'Show fewer'
    toggle.setAttribute('aria-expanded', String(isOpen))
    for (let shown = items.length - 1; !isOpen && shown > 0 && list.scrollHeight > room; shown--) {
      items[shown].hidden = true
      toggle.hidden = false
      toggle.textContent = count(items.length - shown, `more ${noun}`)
    }
  }

  list.append(...items, toggle)
  onResize(list, fit)
  return list
}
