import type { ChangeSpec } from '@codemirror/state'

/** Replaces only the part that differs, so that the cursor, the scroll position, and the folds around it stay. */
export function smallestChange(before: string, text: string): ChangeSpec {
  const after = text.replaceAll(/\r\n?/g, '\n')
  const maxShared = Math.min(before.length, after.length)
  let prefix = 0
  while (prefix < maxShared && before[prefix] === after[prefix]) prefix++
  let suffix = 0
  while (prefix + suffix < maxShared && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++
  return { from: prefix, to: before.length - suffix, insert: after.slice(prefix, after.length - suffix) }
}
