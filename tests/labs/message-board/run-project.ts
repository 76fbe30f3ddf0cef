import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import type { JsonTestResults } from 'vitest/node'
import { messageBoardFiles } from '../../../cli/labs/workspace/message-board-files.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { messageBoard } from '../../../course/labs/message-board.ts'
import type { Edit } from '../../../solutions/message-board/mistakes.ts'
import { dirWith } from '../../cli/support/class.ts'

export const boardFile = 'src/board.ts'
export const puzzlesFile = 'test/puzzles/why-wont-it-connect.test.ts'
export const solution = readFileSync(join(projectRoot, 'solutions/message-board/board.ts'), 'utf8')
export const starterFiles = Object.fromEntries(
  messageBoardFiles().map(([path, text]) => [path.slice(messageBoard.dir.length + 1), text]),
)

export function applyEdits(source: string, edits: readonly Edit[]): string {
  return edits.reduce((text, [from, to]) => {
    const parts = text.split(from)
    if (parts.length !== 2) throw new Error(`Expected "${from}" once, but found it ${parts.length - 1} times.`)
    return parts.join(to)
  }, source)
}

/** Copies the project out of the repository, with these files replaced. It borrows the repository's dependencies. */
export function copyBoard(replaced: { readonly [file: string]: string } = {}): string {
  const dir = dirWith({ ...starterFiles, ...replaced })
  symlinkSync(join(projectRoot, 'node_modules'), join(dir, 'node_modules'), 'junction')
  return dir
}

/** Runs the project's own tests. Each failure starts with the test's full name, and has the error on the next line. */
export async function runTests(dir: string, ...args: string[]): Promise<{ status: number; failures: string[] }> {
  const report = join(dir, 'report.json')
  const vitest = [join(projectRoot, 'node_modules/vitest/vitest.mjs'), 'run', '--no-cache', '--configLoader=native']
  const child = spawn(process.execPath, [...vitest, '--reporter=json', `--outputFile=${report}`, ...args], {
    cwd: dir,
    stdio: 'ignore',
  })
  const [status] = await once(child, 'close')
  const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as JsonTestResults
  const failures = testResults
    .flatMap((file) => file.assertionResults)
    .filter((test) => test.status === 'failed')
    .map(({ fullName, failureMessages }) => `${fullName}\n${failureMessages?.join('\n')}`)
  return { status, failures }
}
