// Events in words.

import { count, time } from './format.js'

/**
 * @typedef {import('./run.js').Run} Run
 * @typedef {import('./run.js').RunEvent} RunEvent
 * @typedef {import('./run.js').Operation} Operation
 */

/** What the timers of the engine mean. */
const WAITS = new Map([['', 'continues'], ['Sleep', 'continues after a sleep'], ['Call', 'times out'], ['Receive', 'times out']])

/** @param {Operation} o */
export function answer(o) {
  if (!o.return) return `${o.text}: no answer`
  return o.outcome === 'ok' ? o.answer : `${o.text}: ${o.outcome === 'fail' ? 'failed' : 'outcome unknown'}`
}

/**
 * A line of a program's output without the date of package log, since the page has the time.
 * @param {string} line
 */
export const undated = line => line.replace(/\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d(\.\d+)? /g, '')

/**
 * A message of Maelstrom without its type and its IDs. The rest stays as it was sent, since parsing would round numbers.
 * @param {string} type
 * @param {string} json
 */
function payload(type, json) {
  const envelope = /"(?:msg_id|in_reply_to)": ?\d+,? ?|"type": ?"([^"]*)",? ?/g
  const rest = json.replace(envelope, (field, value) => (value === undefined || value === type ? '' : field))
  return rest.replace(/^\{(.*?),? ?\}$/s, '$1').replace(/"(\w+)": ?/g, ' $1: ').trim()
}

/**
 * The type and the content of a message. The lanes stand for the addresses of a packet.
 * @param {RunEvent} send
 * @returns {[name: string, content: string]}
 */
export function message({ name, detail }) {
  const packet = name === 'Segment' && /^\S+ > \S+ (?:ACK (?=\d))?(.*)$/s.exec(detail)
  if (packet) return ['TCP', packet[1]]
  if (detail.includes(`"type"`)) return [name, payload(name, detail)]
  // A text may begin with the type, as "read x" does for a Read.
  const repeated = `${name.toLowerCase()} `
  return [name, detail === '{}' ? '' : detail.startsWith(repeated) ? detail.slice(repeated.length) : detail]
}

/**
 * Whether an event is a request of a program or its answer. Its node is the sender.
 * @param {RunEvent} e
 */
export const isRequest = e => e.kind === 'request' || e.kind === 'answer'

/**
 * Whether a message has not reached the program that it was meant for, or only when that no longer wanted it.
 * @param {RunEvent} e
 */
export const isLost = e => e.kind === 'drop' || (isRequest(e) && /^never arrived|had given up$/.test(e.effect))

/** @type {(run: Run, crash: RunEvent) => string} */
const damageIn = (run, crash) => {
  const [first, ...others] = (run.data.damages ?? []).filter(d => d.event === crash.id)
  return first ? `and damages ${others.length ? count(others.length + 1, 'file') : first.file}` : ''
}

/**
 * What an event is, for a reader who sees where it happened.
 * @param {Run} run
 * @param {RunEvent} e
 * @returns {[strong: string, rest: string]}
 */
export function label(run, e) {
  const { name, detail } = e, operation = run.operations.get(e.id)
  switch (e.kind) {
    case 'send': return message(e)
    case 'deliver': return e.cause ? message(run.event(e.cause)) : [name, '']
    case 'drop': {
      const type = e.cause ? message(run.event(e.cause))[0] : name
      return e.effect === 'undelivered' ? ['', `${type} does not arrive`] : [`${type} is lost`, detail === 'lost' ? '' : detail]
    }
    case 'request': case 'answer': {
      // The method or the status comes first. A request that is never answered has no other row to say so.
      const [, first, rest] = /^(\S*) ?(.*)$/s.exec(detail) ?? []
      return [first, rest + (e.effect.includes('never answered') ? ', never answered' : '')]
    }
    case 'invoke': return [operation?.text ?? name, '']
    case 'return': return [operation ? answer(operation) : name, '']
    case 'note': return ['', undated(detail || name)]
    case 'violation': return [run.lineOf.has(e.id) ? run.data.headline : (detail || name).split('\n')[0], '']
    case 'role': case 'fault': return [detail || name, '']
    case 'fault end': return ['ends:', detail]
    case 'boot': return [run.livesOf[e.node].some(old => old.kind === 'boot' && old.id < e.id) ? 'restarts' : 'starts', '']
    case 'crash': return ['crashes', damageIn(run, e)]
    case 'halt': return name === 'kill' ? ['is killed', ''] : [name === 'stop' ? 'stops' : 'halts', detail]
    case 'timer': return ['', [WAITS.get(name) ?? `timer ${name}`, detail].filter(Boolean).join(', ')]
    default: return ['', [e.kind, name, detail].filter(Boolean).join(' ')]
  }
}

/**
 * An event as a sentence.
 * @param {Run} run
 * @param {RunEvent} e
 */
export function sentence(run, e) {
  const [strong, rest] = label(run, e), who = run.name(e.node), peer = run.name(e.peer)
  const content = rest ? `: ${rest}` : '', send = run.event(e.cause)
  switch (e.kind) {
    case 'send': return `${who} sends ${strong} to ${peer}${content}`
    case 'deliver': {
      const how = send ? ` (sent at ${[time(send.at), send.effect].filter(Boolean).join(', ')})` : ''
      return `${who} receives ${strong} from ${peer}${content}${how}`
    }
    case 'drop': return strong ? `${strong} on its way from ${peer} to ${who}${content}` : `${rest} from ${peer} at ${who}`
    case 'request': case 'answer': return `${who} to ${peer}, ${e.name} ${e.kind}: ${e.detail} (${e.effect})`
    case 'invoke': return `${who} begins: ${strong}`
    case 'return': return `${who} finishes: ${strong}`
    case 'crash': return `${who} ${strong} ${rest}`.trim()
    case 'boot': case 'halt': case 'role': return `${who} ${strong}${content}`
    default: return (e.node ? `${who}: ` : '') + [strong, rest].filter(Boolean).join(' ')
  }
}

/**
 * A text without the numbers that reports put after names, as in "payment (3)".
 * @param {Run} run
 * @param {string} text
 */
export function unnumbered(run, text) {
  const clients = run.nodes.filter(n => n.client) // which have numbers of their own
  return run.nodes.reduce((t, n) => t.split(`${n.name} (${clients.indexOf(n) + 1 || n.id})`).join(n.name), text)
}

/**
 * A text with a capital, unless it begins with something that may be a name.
 * @param {Run} run
 * @param {string} text
 */
export function capitalized(run, text) {
  const word = /^[a-z]+(?= )/.exec(text)?.[0]
  return word && !run.nodes.some(n => n.name === word) ? text[0].toUpperCase() + text.slice(1) : text
}

/**
 * The name of a node without its number, which its peers have too.
 * @param {string} name
 */
export const kindOf = name => name.replace(/[ -]?\d+$/, '')

/**
 * A step of the explanation in few words, if it has such a form.
 * @param {Run} run
 * @param {import('./run.js').Line} line
 */
export const gist = (run, line) => undated(unnumbered(run, line.brief || line.text))
