import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { engineVersion } from '@peerlab/engine'
import { expectTranscript, oneLine, normalizePaths } from '../../support/transcript.ts'
import { call } from './peerlab.ts'
import { createTempDir } from '../../support/temp-dir.ts'

/**
 * Runs the `peerlab` and `cat` commands of a transcript in `cwd`. Stdout is indented, stderr follows `!`, and an exit
 * code other than 0 follows `?`. If a command prints only an error, its message is on the same line as its exit code.
 */
export function expectCommands(dir: string, name: string, cwd = createTempDir()): Promise<void> {
  return expectTranscript(dir, name, async (line) => {
    const [program, ...args] = line.match(/"[^"]*"|'[^']*'|\S+/g)!.map((word) => word.replace(/^(["'])(.*)\1$/, '$2'))
    if (program === 'cat')
      return prefixLines('  ', normalize(readFileSync(resolve(cwd, args[0]!), 'utf8'), cwd)).join('\n')
    const result = await call(args, { cwd })
    const [stdout, stderr] = [result.stdout, result.stderr].map((text) => normalize(text, cwd)) as [string, string]
    if (stdout === '' && stderr.startsWith('Error: ')) return `? ${result.code} ${oneLine(stderr)}`
    const status = result.code === 0 ? [] : [`? ${result.code}`]
    return [...prefixLines('! ', stderr), ...prefixLines('  ', stdout), ...status].join('\n')
  })
}

function prefixLines(prefix: string, text: string): string[] {
  return text === ''
    ? []
    : text
        .replace(/\r?\n$/, '')
        .split(/\r?\n/)
        .map((line) => prefix + line)
}

/** The words before it keep us from hiding an address or a protocol ID that contains the same digits. */
const versionPattern = new RegExp(
  `(?<=(?:engine|version|you have|created with)\\W+)${RegExp.escape(engineVersion)}`,
  'g',
)

/** Hides what can vary between machines and releases: paths, times, a float's last digits, and progress lines. */
function normalize(text: string, cwd: string): string {
  return normalizePaths(text, { dir: cwd })
    .replace(versionPattern, '<version>')
    .replace(/(?<=Took )[\d.,]+(?= s)|(?<="(?:wallSeconds|rssBytes)": ?)[\d.e-]+/g, '<n>')
    .replace(/(\.\d{6})\d+/g, '$1…')
    .replace(/^[\d,]+ of [\d,]+ runs \(.*\n/gm, '')
}
