/** Validates the sandbox's responses to `inspect` and `measure`, which are untrusted like all other sandbox output. */
import { stateLimits, type NodeState, type StateSize } from '@peerlab/engine/judging'

type Fields = Partial<Record<string, unknown>>

export function parseState(value: unknown): NodeState | undefined {
  const { fields, variables, storage } = Object(value) as Fields
  const isValid = [fields, variables, storage].every((root) => isCollection(root, stateLimits.depth))
  return isValid ? ({ fields, variables, storage } as NodeState) : undefined
}

export function parseSize(value: unknown): StateSize | undefined {
  const { entries, bytes, parts } = Object(value) as Fields
  if (!isCount(entries) || !isCount(bytes)) return undefined
  if (!Array.isArray(parts)) return { entries, bytes }
  return { entries, bytes, parts: parts.slice(0, stateLimits.parts).flatMap(parsePart) }
}

function parsePart(value: unknown): NonNullable<StateSize['parts']> {
  const { name, entries, bytes } = Object(value) as Fields
  const isValid =
    typeof name === 'string' && name.length <= stateLimits.textLength && isCount(entries) && isCount(bytes)
  return isValid ? [{ name, entries, bytes }] : []
}

function isCollection(value: unknown, depth: number): boolean {
  const { kind, name, size, entries } = Object(value) as Fields
  if (depth < 0 || !['object', 'array', 'map', 'set'].includes(kind as string)) return false
  if (typeof name !== 'string' || !isCount(size) || !Array.isArray(entries)) return false
  return entries.every(
    (entry) => Array.isArray(entry) && entry.length === 2 && entry.every((part) => isValue(part, depth - 1)),
  )
}

function isValue(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return typeof value !== 'number' || Number.isFinite(value)
  const { kind, text } = value as Fields
  return kind === 'text' ? typeof text === 'string' : isCollection(value, depth)
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}
