'use strict'

// The worker runs the simulator, so that the page can be used meanwhile. It answers each request in turn.
importScripts('wasm_exec.js')

const go = new Go()
go.argv = ['seedbed', 'playground']
const ready = new Promise(resolve => { self.seedbedReady = resolve })

async function start() {
  const file = await fetch('seedbed.wasm.gz')
  if (!file.ok) throw new Error(`seedbed.wasm.gz: ${file.status}`)
  const program = new Response(file.body.pipeThrough(new DecompressionStream('gzip')), { headers: { 'Content-Type': 'application/wasm' } })
  const { instance } = await WebAssembly.instantiateStreaming(program, go.importObject)
  await go.run(instance)
  throw new Error('the program has ended')
}
start().catch(error => postMessage({ broken: String(error) }))

onmessage = async ({ data }) => {
  await ready
  const progress = answer => postMessage({ id: data.id, answer, unfinished: true })
  postMessage({ id: data.id, answer: self.seedbed(data.request, progress) })
}
