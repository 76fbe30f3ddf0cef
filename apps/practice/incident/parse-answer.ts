const unitMillis = { ms: 1, s: 1000 }
const quantity = /^(?<digits>\d+\.?\d*|\.\d+)\s*(?<suffix>ms|s|secs?|seconds?)?$/

/**
 * Reads a non-negative number as the graphs print it, such as `4,250` or `5.1 s`. Returns undefined for other text.
 *
 * @param unit the unit to convert a time to, or undefined if the answer isn't a time
 */
export function parseAnswer(text: string, unit: keyof typeof unitMillis | undefined): number | undefined {
  const plain = text
    .trim()
    .toLowerCase()
    .replaceAll(/[,_\s](?=\d{3}(?!\d))/g, '')
    .replace(',', '.')
  if (plain === '') return 0
  const { digits, suffix } = quantity.exec(plain)?.groups ?? {}
  if (digits === undefined) return undefined
  if (suffix === undefined) return Number(digits)
  if (unit === undefined) return undefined
  return Math.round(Number(digits) * unitMillis[suffix === 'ms' ? 'ms' : 's']) / unitMillis[unit]
}
