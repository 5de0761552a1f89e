// The menu that a press on a server, a link or a message opens.

import { fill, html } from '../../../report/page/web/dom.js'

/**
 * @typedef {[verb: string, text: string, choose: () => unknown]} Item
 * @typedef {(anchor: Element, title: string, items: Item[]) => void} Open
 */

/**
 * @param {{viewer: import('../../../report/page/web/viewer.js').Viewer, obstacle: string}} bench
 * @returns {[HTMLElement, Open]}
 */
export function newMenu(bench) {
  const menu = html('div', { id: 'menu', popover: 'auto', role: 'dialog', 'aria-labelledby': 'subject' })
  menu.onkeydown = key => {
    const all = [...menu.querySelectorAll('button')], step = { ArrowDown: 1, ArrowUp: -1 }[key.key]
    if (!step) return
    key.preventDefault()
    all.at((all.findIndex(b => b === document.activeElement) + step) % all.length)?.focus()
  }
  return [menu, (anchor, title, items) => {
    const box = anchor.getBoundingClientRect(), { obstacle } = bench
    // The second click of a double click closes the menu, so it has to open it again.
    if (!anchor.closest('[data-repeats]')) anchor.toggleAttribute('data-repeats', true)
    bench.viewer.pause()
    menu.hidePopover()
    const note = obstacle || (items.length ? '' : 'There is nothing to do here now.')
    fill(menu, html('p', { id: 'subject' }, title), note ? html('p', { class: 'muted' }, note) :
      items.map(([verb, text, choose]) => html('button', { type: 'button', 'data-do': verb, onclick: () => {
        menu.hidePopover()
        choose()
      } }, text)))
    menu.showPopover()
    const { clientWidth, clientHeight } = document.documentElement
    menu.style.left = `${Math.max(4, Math.min(box.x + box.width / 2, clientWidth - menu.offsetWidth - 4))}px`
    menu.style.top = `${Math.max(4, Math.min(box.y + box.height / 2 + 12, clientHeight - menu.offsetHeight - 4))}px`
    menu.querySelector('button')?.focus({ preventScroll: true })
  }]
}
