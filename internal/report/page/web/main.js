// Starts the page of a run, whose address keeps the step.

import { Viewer } from './viewer.js'

export const viewer = new Viewer(/** @type {HTMLElement} */ (document.getElementById('viewer')))
viewer.show(JSON.parse(document.getElementById('data')?.textContent ?? ''))

// Other runs have other numbers.
const reported = viewer.run

function openAddress() {
  const step = /^#step=(\d+)$/.exec(location.hash)?.[1]
  if (step && viewer.run === reported) viewer.openStep(Number(step))
}

function keepStep() {
  const hash = viewer.run === reported && viewer.stepNumber ? `#step=${viewer.stepNumber}` : ''
  if (viewer.playing || hash === location.hash) return
  try {
    history.replaceState(null, '', hash || location.href.split('#')[0])
  } catch {
    // A page in a sandbox, as CI services show it, has no address of its own.
  }
}

openAddress()
addEventListener('hashchange', openAddress)
viewer.on('cursor', keepStep)
