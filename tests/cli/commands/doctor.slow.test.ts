import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { checkDisk } from '../../../cli/setup/doctor/check-disk.ts'
import { checkEsbuild } from '../../../cli/setup/doctor/check-esbuild.ts'
import { checkGrading, warmUpGrader, type GradeWarmUp } from '../../../cli/setup/doctor/check-grading.ts'
import { checkPackages } from '../../../cli/setup/doctor/check-packages.ts'
import { checkPort } from '../../../cli/setup/doctor/check-port.ts'
import { checkRenaming } from '../../../cli/setup/doctor/check-renaming.ts'
import { checkWatching } from '../../../cli/setup/doctor/check-watching.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import type { LabReport } from '../../../cli/grading/report.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { fakePorts } from '../support/fakes.ts'
import { createTempDir } from '../../support/temp-dir.ts'

let root: string

beforeEach(() => void (root = createTempDir()))

function put(path: string, text: string): string {
  const fullPath = join(root, path)
  mkdirSync(dirname(fullPath), { recursive: true })
  writeFileSync(fullPath, text)
  return fullPath
}

describe('peerlab doctor', () => {
  it("suggests reinstalling optional dependencies if esbuild's binary is missing", async () => {
    const broken = () => Promise.reject(new Error('The package "@esbuild/linux-x64" could not be found\nand more'))
    const { message, fix } = await checkEsbuild(broken)
    expect(message).toMatch(/could not be found$/)
    expect(fix).toBe('Run: npm ci')
  })

  it('shows the installed and required versions of the first outdated package, and counts the other outdated packages', () => {
    const wanted = {
      'node_modules/a/node_modules/b': { version: '2' },
      'node_modules/c': { link: true },
      'node_modules/d': { link: true },
    }
    const messageFor = (installed: object): string => {
      put('package-lock.json', JSON.stringify({ packages: wanted }))
      put('node_modules/.package-lock.json', JSON.stringify({ packages: installed }))
      for (const path of Object.keys(installed)) put(join(path, 'package.json'), '{}')
      return checkPackages(root).message
    }
    const b = (version: string) => ({ 'node_modules/a/node_modules/b': { version } })
    expect(messageFor(b('1'))).toBe('The package b is 1, but it should be 2. Other outdated packages: 2.')
    expect(messageFor({ ...b('2'), 'node_modules/c': { version: '9' } })).toBe(
      'The package d is not installed, but it should be present.',
    )
    expect(messageFor({})).toContain('The package b is not installed')
  })

  it.each([
    ['1', true, false, undefined],
    [undefined, false, true, undefined],
    ['2', true, true, 'Run: npm ci'],
    ['1', false, true, 'Run: npm ci'],
  ])(
    'needing version 1 with %s recorded (on disk: %s, optional: %s) gives the fix %s',
    (version, exists, optional, fix) => {
      const path = 'slides/node_modules/@some/package'
      put('package-lock.json', JSON.stringify({ packages: { '': {}, [path]: { version: '1', optional } } }))
      put('node_modules/.package-lock.json', JSON.stringify({ packages: version ? { [path]: { version } } : {} }))
      if (exists) put(join(path, 'package.json'), '{}')
      expect(checkPackages(root).fix).toBe(fix)
    },
  )

  it('suggests "npm ci" if npm has never installed the dependencies', () => {
    put('package-lock.json', '{"packages":{}}')
    expect(checkPackages(root).fix).toBe('Run: npm ci')
  })

  it('suggests the next free port if the requested one is taken', async () => {
    fakePorts(4001, 4002)
    expect(await checkPort(4000)).toEqual({ check: 'port', message: 'Port 4000 is free for the slides.' })
    const { message, fix } = await checkPort(4001)
    expect(message).toContain('in use by another program')
    expect(fix).toMatch(/npx peerlab start --port 4003$/)
  })

  it('passes the file watching, renaming, and grading checks and leaves no files behind', async () => {
    expect(await checkWatching(root)).toEqual({ check: 'file-watching', message: 'File watching works.' })
    expect((await checkRenaming(root)).fix).toBeUndefined()
    const { message, fix } = await checkGrading(root)
    expect({ message, fix }).toEqual({ message: expect.stringMatching(/^The grader can run lab code/), fix: undefined })
    expect(readdirSync(join(root, '.peerlab'))).toEqual([])
  })

  it("the grading check passes in a student repository that doesn't have the warm-up lab", async () => {
    const { message } = await checkGrading(root, warmUpGrader(root, findManifest('03-gossip')))
    expect(message).toMatch(/^The grader can run lab code/)
  })

  it('reports failures to watch or rename files, and leaves no files behind', async () => {
    expect((await checkWatching(root, () => () => undefined, 1)).fix).toContain('Move Peerlab')
    const locked = await checkRenaming(root, () => {
      throw new Error("EPERM: operation not permitted, rename 'new' -> 'done'")
    })
    expect(locked).toMatchObject({ message: expect.stringContaining('EPERM'), fix: expect.stringContaining(root) })
    expect(readdirSync(join(root, '.peerlab'))).toEqual([])
  })

  it('reports missing sandbox protections, pipe failures, and sandbox crashes', async () => {
    const isolation = { inForce: [], missing: ['memory limit: unknown'], doesNotHold: [] }
    const passed = { tasks: [{ status: 'passed' }], isolation } as unknown as LabReport
    const broken = { tasks: [{ status: 'crashed', message: 'the process crashed' }], isolation } as never
    expect(await checkGrading(root, async () => passed)).toEqual({
      check: 'judging',
      message: expect.stringContaining("These protections aren't available here: memory limit: unknown."),
    })
    const withoutPipes: GradeWarmUp = ({ transport }) =>
      transport === 'bridge' ? Promise.resolve(passed) : Promise.reject(new Error('mkfifo: Operation not permitted\n…'))
    expect(await checkGrading(root, withoutPipes)).toEqual({
      check: 'judging',
      message: expect.stringMatching(/pipes in .*: mkfifo: Operation not permitted$/),
      fix: expect.stringContaining('TMPDIR'),
    })
    expect(await checkGrading(root, async () => broken)).toMatchObject({
      message: "The grader can't run lab code on this machine: the process crashed",
      fix: expect.stringMatching(/npm/),
    })
  })

  it('requires at least 500 MB of free disk space', async () => {
    await fc.assert(
      fc.property(fc.nat(2000), fc.constantFrom(1000, 4000, 8000), async (megabytes, bsize) => {
        const fakeStatfs = (() =>
          Promise.resolve({ bsize, bavail: (megabytes * 1e6) / bsize })) as unknown as typeof statfs
        expect((await checkDisk(root, fakeStatfs)).fix === undefined).toBe(megabytes >= 500)
      }),
      cases(100),
    )
  })
})
