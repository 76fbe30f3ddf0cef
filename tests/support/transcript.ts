import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'

/**
 * Checks a snapshot that holds its own inputs, like the `.t` files of Cram. A line that starts with `$` is an input, in
 * which ↵ stands for a line break, and one that starts with `#` is a comment. All other lines are what `run` returned.
 *
 * To add a case, add its input to the file, run Vitest with `--update`, and read the result.
 *
 * @param dir the test's directory, which has the file in `snapshots/`
 */
export async function expectTranscript(
  dir: string,
  name: string,
  run: (input: string) => string | Promise<string>,
): Promise<void> {
  const file = join(dir, 'snapshots', name)
  const written = readFileSync(file, 'utf8').match(/^[$#]( .*)?$/gm) ?? []
  expect(written, `the inputs in ${name}`).not.toEqual([])
  const lines: string[] = []
  for (const line of written) {
    if (line.startsWith('#')) {
      if (lines.at(-1)?.startsWith('#') === false) lines.push('')
      lines.push(line)
    } else {
      const output = await run(line.slice(2).replaceAll('↵', '\n'))
      lines.push(line, ...(output === '' ? [] : abbreviateCatalogs(output).split('\n')))
    }
  }
  await expect(lines.map((line) => `${line.trimEnd()}\n`).join('')).toMatchFileSnapshot(file)
}

/** Like {@link expectTranscript}, for a table with one row for each message that an input causes. */
export function expectMessages(dir: string, name: string, messagesFor: (input: string) => readonly string[]) {
  return expectTranscript(dir, name, (input) => {
    try {
      return messagesFor(input)
        .map((message) => `  ${oneLine(message)}`)
        .join('\n')
    } catch (error) {
      const { name: kind, message, fix } = error as Error & { fix?: string }
      return `  ${kind}: ${oneLine(fix === undefined ? message : `${message}\n${fix}`)}`
    }
  })
}

/**
 * Makes output the same on every machine. Each of `paths` becomes its name in angle brackets, and Windows' separators
 * and `npx.cmd` become `/` and `npx`.
 */
export function normalizePaths(text: string, paths: { readonly [name: string]: string } = {}): string {
  const longestFirst = Object.entries(paths).sort(([, a], [, b]) => b.length - a.length)
  for (const [name, path] of longestFirst) text = text.replaceAll(path, `<${name}>`)
  if (process.platform !== 'win32') return text
  return text.replace(windowsPath, (path) => path.replaceAll('\\', '/')).replace(/\b(np[mx])\.cmd(?= )/g, '$1')
}

/** Other backslashes are escapes, so a path has to start in a known directory, or end with a file's extension. */
const windowsPath = /(?:<\w+>|\.\.|\.peerlab|\b(?:labs|slides|solutions))\\\S*|(?:[\w.-]+\\)+[^\W_][\w.-]*\.[a-z]+\b/g

export const oneLine = (text: string): string => text.trimEnd().replaceAll('\n', ' ↵ ')

/** Some messages list every scenario or lab, and a new module shouldn't change their snapshots. */
const abbreviateCatalogs = (text: string): string => text.replace(/((?:[\w-]+, ){2})(?:[\w-]+, ){14,}[\w-]+/g, '$1…')
