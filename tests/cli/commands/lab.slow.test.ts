/** Runs the real type checker, and `lab watch` as a process. The tests in labs/ cover the details. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { checkTypes } from '../../../cli/labs/check-types.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { waitForExit, start } from '../support/peerlab.ts'
import { labsFolder } from '../../../cli/grading/lab/lab-folders.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const workspace = createTempDir()

const file = join(workspace, 'labs', '00-hello', 'hello.ts')
const solution = readFileSync(join(projectRoot, 'solutions', '00-hello', 'hello.ts'), 'utf8')

beforeEach(() => {
  copyDirectory(join(labsFolder, '00-hello'), dirname(file))
  writeFileSync(file, starterText(findManifest('00-hello'), 'hello.ts'))
})
afterEach(() => {
  for (const name of readdirSync(workspace)) rmSync(join(workspace, name), { recursive: true })
})

describe('peerlab lab', () => {
  test('type errors are reported with their line numbers', async () => {
    const folder = createTempDir(join(projectRoot, 'node_modules'))
    const source = [
      "import type { Host } from '@peerlab/engine/lab'",
      'export const many = (host: Host) => host.neighbors.map(String)',
      'interface Entry { readonly key: string }',
      'export const keep = (host: Host, entries: readonly Entry[]) => host.storage.set("all", entries)',
      'console.log("a node can print", new TextEncoder().encode("and encode").length)',
      'document.title = "but has no page"',
      'export function greet(host: Host) { for (const peer of host.neighbors) host.send(peer, { type: "hi" }) }',
      'export const others = (host: Host) => [...host.neighbors.filter((peer) => host.neighbors.includes(peer))]',
    ]
    writeFileSync(join(folder, 'lab.ts'), source.join('\n'))
    expect(await checkTypes(folder, ['lab.ts'], new AbortController().signal)).toEqual([
      "lab.ts:2: Property 'map' does not exist on type 'AddressList'. " +
        'Convert it to an array first: Array.from(host.neighbors)',
      expect.stringMatching(/^lab.ts:4: .* type 'Data'\. Copy an object with \{ \.\.\.entry \}/),
      expect.stringContaining("lab.ts:6: Cannot find name 'document'"),
    ])
  })

  test(
    'lab watch rechecks on every save and survives a syntax error, a deleted file, and an infinite loop',
    { timeout: 60_000 },
    async () => {
      const steps: readonly (readonly [expected: RegExp, next: () => void])[] = [
        [/sent\s+nothing/, () => writeFileSync(file, `${solution}\nconst = 1`)],
        [/hello\.ts:\d+:\d+:[^\n]*\n[^\n]*const = 1/, () => rmSync(file)],
        [/couldn't find hello\.ts/, () => writeFileSync(file, `for (;;);\n${solution}`)],
        [/infinite loop at the top of the file[^\n]*, at hello\.ts:1/, () => writeFileSync(file, solution)],
        [/All tasks pass/, () => undefined],
      ]
      const child = start(['lab', 'watch', '00-hello'], { env: { PEERLAB_WORKSPACE: workspace } })
      const ended = waitForExit(child)
      let output = ''
      let step = 0
      await new Promise<void>((resolve) => {
        child.stdout!.on('data', (chunk: string) => {
          output += chunk
          if (!steps[step]?.[0].test(output)) return
          output = ''
          steps[step++]![1]()
          if (step === steps.length) resolve()
        })
        void ended.then(() => resolve())
      })
      child.kill('SIGINT')
      await ended
      expect(step).toBe(steps.length)
    },
  )
})
