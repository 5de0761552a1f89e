// Chooses the moment at which the page of a run opens.

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').Cursor} Cursor
 */

/**
 * Whether a fault lasts at a time.
 * @param {Run} run
 * @param {number} at
 */
const hasFault = (run, at) => [...run.spans.filter(s => s.kind !== 'role'), ...run.cuts]
  .some(s => s.began <= at && at < s.ended)

/**
 * The line of the fault that has hit a service, whose violation often shows long after. A crash that has damaged files
 * says most, and one that was tested to matter more than others.
 * @param {Run} run
 */
function faultOfService(run) {
  const { lines, damages = [] } = run.data
  const tested = lines.filter(l => l.tested && l.at > 0)
  const crashes = [...tested, ...lines].filter(l => {
    const e = run.event(l.event ?? 0)
    return e?.kind === 'crash' || (e?.kind === 'halt' && e.name === 'kill')
  })
  return crashes.find(l => damages.some(d => d.event === l.event)) ?? crashes[0] ?? tested[0]
}

/**
 * The moment that shows most: for a service that of its fault, and else that of the violation.
 * If its faults have ended by then, it is the last moment of the
 * wrong operation at which one lasts, or else that of the injected bug. If no fault lasts at any of these, the picture
 * of the violation has the traces of the faults.
 * @param {Run} run
 * @returns {Cursor}
 */
export function opening(run) {
  const { story, lines, violation, operations } = run.data
  // What a section explains is a state that lasts, which the last step before the verdict shows best.
  const step = run.explanation && lines.filter(l => !l.violation).at(-1)
  if (step) return { at: step.at, event: step.event ?? 0 }
  const fault = violation && run.data.service && faultOfService(run)
  if (fault) return { at: fault.at, event: fault.event ?? 0 }
  const last = run.wrong?.return || story.find(id => run.event(id).kind === 'violation') ||
    (violation ? 0 : operations.at(-1)?.return ?? 0)
  const candidates = []
  for (let e = run.event(last); e && e.id >= (run.wrong?.call ?? last); e = run.event(e.cause)) {
    if (e.kind !== 'send') candidates.push(e)
  }
  const bugs = run.marked.filter(l => l.mark === 'bug').map(l => run.event(l.event ?? 0)).reverse()
  const e = [...candidates, ...bugs].find(e => hasFault(run, e.at)) ?? run.event(last)
  return e ? { at: e.at, event: e.id } : { at: run.end, event: 0 }
}
