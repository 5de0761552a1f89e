// Starts the page of a run.

import { Viewer } from './viewer.js'

export const viewer = new Viewer(/** @type {HTMLElement} */ (document.getElementById('viewer')))
viewer.show(JSON.parse(document.getElementById('data')?.textContent ?? ''))
