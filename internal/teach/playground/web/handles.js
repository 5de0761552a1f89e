// Handles on the timeline, with which the beginning and the end of each planned fault can be moved.

import { fill, svg } from '../../../report/page/web/dom.js'
import { time } from '../../../report/page/web/format.js'
import { duration, nanoseconds } from './simulator.js'

const MOST_FAULTS = 12 // more handles would be on top of each other
const SHORTEST = 1e6, STEP = 10e6 // in ns

/** @param {import('./bench.js').Bench} bench */
export function mountHandles(bench) {
  bench.viewer.on('timeline', ({ layer, x, timeAt }) => {
    const { now } = bench, plan = now?.run.plan ?? []
    if (!now || plan.length > MOST_FAULTS || bench.viewer.run.data !== now.page) return
    fill(layer, plan.flatMap((fault, i) => (fault.for ? ['beginning', 'end'] : []).map(side => {
      const began = nanoseconds(fault.at), ended = began + nanoseconds(fault.for), at = side === 'end' ? ended : began
      const move = (/** @type {number} */ to) => bench.change(e => {
        const from = side === 'end' ? began : Math.max(0, Math.min(to, ended - SHORTEST, now.stage.span - 1))
        const length = Math.max((side === 'end' ? to : ended) - from, SHORTEST)
        e.plan?.splice(i, 1, { ...fault, at: duration(from), for: duration(length) })
      }, { compare: true })
      const handle = svg('circle', {
        id: `handle-${i}-${side}`, class: 'handle', cx: x(at), cy: 9, r: 5, role: 'slider', tabindex: 0, 'aria-valuenow': at,
        'aria-valuemax': Math.max(at, bench.viewer.run.end), 'aria-valuetext': time(at),
        'aria-label': `The ${side} of the fault ${now.page.plan[i]}`,
      })
      handle.onpointerdown = down => {
        handle.setPointerCapture(down.pointerId)
        handle.onpointermove = event => handle.setAttribute('cx', String(x(timeAt(event.clientX))))
        handle.onpointerup = up => {
          handle.onpointermove = handle.onpointerup = null
          if (up.clientX !== down.clientX) move(timeAt(up.clientX)) // otherwise it is a click
        }
      }
      handle.onkeydown = key => {
        const step = { ArrowLeft: -STEP, ArrowRight: STEP }[key.key]
        if (!step) return
        key.preventDefault()
        move(at + step)
      }
      return handle
    })))
  })
}
