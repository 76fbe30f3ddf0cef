/** A workspace as `peerlab init` writes it, in which tests run the real Vitest. */
import type { ChildProcess } from 'node:child_process'
import { mkdirSync, readFileSync, symlinkSync, unlinkSync } from 'node:fs'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { JsonTestResults } from 'vitest/node'
import { digestOfDirectory } from '../../../course/labs/lab-directory.ts'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { solutionText } from '../../../cli/labs/starter/solution-text.ts'
import { updateWorkspace } from '../../../cli/labs/workspace/update-workspace.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { labTasks } from '../../../cli/vitest/lab-tasks.ts'
import { writeFiles } from '../support/class.ts'
import { peerlab, start, waitForExit } from '../support/peerlab.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { normalizePaths } from '../../support/transcript.ts'

const vitestDir = join(projectRoot, 'node_modules', 'vitest')

export const helloFile = 'labs/00-hello/hello.ts'

/** The body is on line 6. Vite drops the interface, so a line that went through a source map would be another one. */
export const hello = (body: string): string => `interface Unused {
  readonly field: number
}
export class Hello {
  onMessage(from: number, message: { type: string }) {
    ${body}
  }
  constructor(readonly host: any) {}
}
`

export class StudentWorkspace {
  readonly dir = createTempDir()
  readonly #vitestDir = join(this.dir, 'node_modules', 'vitest')
  readonly #options = { cwd: this.dir, env: { PEERLAB_WORKSPACE: this.dir, NO_COLOR: '1', GITHUB_ACTIONS: undefined } }

  constructor(...labs: readonly string[]) {
    for (const lab of labs) updateWorkspace(this.dir, findManifest(lab))
    mkdirSync(join(this.dir, 'node_modules'))
    symlinkSync(projectRoot, join(this.dir, 'node_modules', 'peerlab'), 'junction')
    symlinkSync(vitestDir, this.#vitestDir, 'junction')
  }

  /** Gives the workspace a second copy of Vitest, which claims to be this version. */
  installVitest(version: string): void {
    unlinkSync(this.#vitestDir)
    copyDirectory(vitestDir, this.#vitestDir)
    symlinkSync(join(projectRoot, 'node_modules'), join(this.#vitestDir, 'dist', 'node_modules'), 'junction')
    const manifest = JSON.parse(readFileSync(join(vitestDir, 'package.json'), 'utf8'))
    writeFiles(this.#vitestDir, { 'package.json': JSON.stringify({ ...manifest, version }) })
  }

  write(files: { readonly [path: string]: string }): void {
    writeFiles(this.dir, files)
  }

  solve(lab: string): void {
    for (const file of findManifest(lab).files) this.write({ [`labs/${lab}/${file}`]: solutionText(lab, file) })
  }

  startVitest(...args: readonly string[]): ChildProcess {
    const child = start([...args, '--maxWorkers=1'], { ...this.#options, script: join(this.#vitestDir, 'vitest.mjs') })
    onTestFinished(() => void child.kill())
    return child
  }

  /** Runs the following commands in one of the workspace's directories. */
  cd(path: string): void {
    this.#options.cwd = join(this.dir, path)
  }

  /** Returns what a student sees with the default reporter, without the version, the directory, and times. */
  async output(...args: readonly string[]): Promise<string> {
    const { stdout, stderr } = await waitForExit(this.startVitest(...args))
    return normalizePaths(stdout + stderr).replaceAll(/^ +(?:RUN|Start at|Duration) .*\n| \d+ms$/gm, '')
  }

  /** Returns the output of Vitest's own reporter, and the result of each test. */
  async runVitest(...args: readonly string[]) {
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile=${join(this.dir, 'results.json')}`]
    const { stdout, stderr } = await waitForExit(this.startVitest('run', ...args, ...reporters))
    const { testResults } = JSON.parse(readFileSync(join(this.dir, 'results.json'), 'utf8')) as JsonTestResults
    return { output: stdout + stderr, tests: testResults.flatMap(({ assertionResults }) => assertionResults) }
  }

  async fuzz(lab: string): Promise<string> {
    return (await peerlab(['lab', 'fuzz', lab], this.#options)).stdout
  }

  /** The tasks that are recorded as passing on the current files. */
  passed(lab: string): readonly string[] {
    const { passed, digests } = JSON.parse(readFileSync(join(this.dir, '.peerlab', 'progress.json'), 'utf8'))[lab]
    const digest = digestOfDirectory(join(this.dir, 'labs', lab), findManifest(lab))
    return passed.filter((task) => digests[task] === digest)
  }

  /** Runs a lab's tasks in Vitest, and returns each one's title and status. */
  async runTasks(lab: string): Promise<string[][]> {
    const { tests } = await this.runVitest(`labs/${lab}`, '-t', `^${lab}/`)
    return tests.filter(({ status }) => status !== 'skipped').map(({ title, status }) => [title, status])
  }

  async checkLab(lab: string): Promise<void> {
    await peerlab(['lab', 'check', lab], this.#options)
  }
}

/** What {@link StudentWorkspace.runTasks} returns if these tasks pass, and the others fail. */
export function taskResults(lab: string, passed: readonly string[]): string[][] {
  return labTasks(findManifest(lab)).map(({ id, title }) => [
    `${lab}/${id}: ${title}`,
    passed.includes(id) ? 'passed' : 'failed',
  ])
}
