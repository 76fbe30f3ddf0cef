import { existsSync, readlinkSync, realpathSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'

/** Linux's limit. */
const maxLinks = 40

/**
 * Follows the symbolic links in a path within `dir`, and returns the result relative to `dir`, with forward slashes.
 * The file may not exist. Returns undefined if the path leads out of `dir`, or its links form a cycle.
 *
 * Unlike `realpath`, this has the same result whether or not an outside target exists.
 */
export function followLinks(dir: string, path: string): string | undefined {
  const root = realpathSync(dir)
  let target = join(root, path)
  for (let links = 0; links <= maxLinks; links++) {
    // An absolute target can reach the directory through a linked parent, such as /tmp on macOS.
    const spellings = [relative(root, target), relative(dir, target), relative(root, realPathOf(target))]
    const segments = spellings.map((each) => each.split(sep)).find(staysInside)
    if (segments === undefined) return undefined
    const next = replaceFirstLink(root, segments)
    if (next === undefined) return segments.join('/')
    target = next
  }
  return undefined
}

function realPathOf(path: string): string {
  return existsSync(path) ? realpathSync(path) : path
}

function staysInside(segments: readonly string[]): boolean {
  return segments[0] !== '..' && !isAbsolute(segments.join(sep))
}

function replaceFirstLink(root: string, segments: readonly string[]): string | undefined {
  let path = root
  for (const [i, segment] of segments.entries()) {
    path = join(path, segment)
    try {
      return resolve(dirname(path), readlinkSync(path), ...segments.slice(i + 1))
    } catch {
      if (!existsSync(path)) break
    }
  }
  return undefined
}
