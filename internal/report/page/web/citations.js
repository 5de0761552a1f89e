// Makes the numbers of steps in a text lead to those steps.

import { html } from './dom.js'

/**
 * @param {import('./run.js').Run} run
 * @param {string} text
 * @returns {(HTMLElement | string)[]} the viewer follows a press on an element with data-step
 */
export function withCitations(run, text) {
  const exists = (/** @type {string} */ number) => run.data.lines.some(l => l.step === Number(number))
  // Every other piece is a number.
  return text.split(/(?<=\b[Ss]tep |\bsteps (?:\d+(?:, | and | to ))*)(\d+)\b/).map((piece, i) =>
    (i % 2 && exists(piece) ? html('a', { href: `#step-${piece}`, class: 'citation', 'data-step': piece }, piece) : piece))
}
