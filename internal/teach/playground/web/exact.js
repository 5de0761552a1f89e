// JSON with exact seeds and choices. They have 64 bits, and JSON.parse rounds numbers to 53.

// No string can contain these patterns, since its quotes are escaped.
const LARGE = /("(?:seed|next|index|value)"\s*:\s*)(\d{16,})(?=\s*[,}])/g
const WRAPPED = /\{"bigint":"(\d+)"\}/g

/**
 * Is like JSON.parse, but a seed or choice that a number can't hold becomes a bigint.
 * @param {string} text
 */
export function parse(text) {
  const wrapped = text.replace(LARGE, (field, name, digits) =>
    (Number.isSafeInteger(Number(digits)) ? field : `${name}{"bigint":"${digits}"}`))
  if (wrapped === text) return JSON.parse(text) // a reviver is slow, and the data of a page is large
  return JSON.parse(wrapped, (_, value) => (value?.bigint ? BigInt(value.bigint) : value))
}

/**
 * Is like JSON.stringify, but writes a bigint as a number with all its digits.
 * @param {unknown} data
 */
export function stringify(data) {
  const wrapped = JSON.stringify(data, (_, value) => (typeof value === 'bigint' ? { bigint: String(value) } : value))
  return wrapped.replace(WRAPPED, '$1')
}
