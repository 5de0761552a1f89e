// Relates two runs that differ in one thing, such as a planted bug.

/** @typedef {import('./run.js').Run} Run */

/**
 * The ID of the first event that the other run does not have, 0 if there is none.
 * @param {Run} run
 * @param {Run} other
 */
export function firstDifference(run, other) {
  const fields = /** @type {const} */ (['at', 'kind', 'node', 'peer', 'name', 'detail'])
  const differs = (/** @type {import('./run.js').RunEvent} */ e) => fields.some(f => e[f] !== other.event(e.id)?.[f])
  // Whether a message stays undelivered depends on what follows.
  return run.events.find(e => e.effect !== 'undelivered' && differs(e))?.id ?? 0
}

/**
 * The operation of a run that stands for the one with the wrong answer in the other: the same request of the same
 * client, at the nearest time.
 * @param {Run} run
 * @param {Run} other
 */
export function counterpart(run, other) {
  const { wrong } = other
  if (!wrong) return undefined
  const call = other.event(wrong.call)
  const distance = (/** @type {{call: number}} */ o) => Math.abs(run.event(o.call).at - call.at)
  return run.callsOf[call.node]?.filter(o => o.text === wrong.text).sort((a, b) => distance(a) - distance(b))[0]
}
