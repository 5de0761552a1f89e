// Numbers and times as text.

/**
 * A time or a duration, such as "1.25 s".
 * @param {number} ns
 */
export function time(ns) {
  if (ns >= 1e9) return `${+(ns / 1e9).toFixed(4)} s`
  if (ns >= 1e6) return `${+(ns / 1e6).toFixed(ns >= 1e8 ? 1 : 2)} ms`
  if (ns >= 1e3) return `${+(ns / 1e3).toPrecision(3)} µs`
  return ns ? `${Math.round(ns)} ns` : '0 s'
}

/**
 * A number with separators, and with three digits unless it is large.
 * @param {number} value
 */
export function number(value) {
  return value.toLocaleString('en', Math.abs(value) < 100 ? { maximumSignificantDigits: 3 } : {
    maximumFractionDigits: 0,
  })
}

/**
 * @param {number} n
 * @param {string} noun whose plural ends in s
 */
export const count = (n, noun) => `${number(n)} ${noun}${n === 1 ? '' : 's'}`

/**
 * Round values from at most low to at least high.
 * @param {number} low
 * @param {number} high
 * @param {number} wanted roughly how many intervals there are
 */
export function ticks(low, high, wanted) {
  const rough = (high - low || 1) / Math.max(1, wanted), power = 10 ** Math.floor(Math.log10(rough))
  const step = power * ([1, 2, 5].find(m => m * power >= rough * 0.8) ?? 10)
  const first = Math.floor(low / step + 1e-9), last = Math.max(Math.ceil(high / step - 1e-9), first + 1)
  return Array.from({ length: last - first + 1 }, (_, i) => +((first + i) * step).toPrecision(12))
}
