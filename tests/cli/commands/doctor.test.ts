import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { checkDisk } from '../../../cli/setup/doctor/check-disk.ts'
import { checkEsbuild } from '../../../cli/setup/doctor/check-esbuild.ts'
import { checkJudging, type JudgeWarmUp } from '../../../cli/setup/doctor/check-judging.ts'
import { checkPackages } from '../../../cli/setup/doctor/check-packages.ts'
import { checkPort } from '../../../cli/setup/doctor/check-port.ts'
import { checkRenaming } from '../../../cli/setup/doctor/check-renaming.ts'
import { checkWatching } from '../../../cli/setup/doctor/check-watching.ts'
import type { LabReport } from '../../../cli/grading/report.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { fakePorts } from '../support/fakes.ts'

let root: string

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'peerlab-doctor-'))
})

afterEach(() => rmSync(root, { recursive: true, force: true }))

function put(path: string, text: string): string {
  const whole = join(root, path)
  mkdirSync(dirname(whole), { recursive: true })
  writeFileSync(whole, text)
  return whole
}

describe('the doctor looks at', () => {
  it('esbuild without its program', async () => {
    const broken = () => Promise.reject(new Error('The package "@esbuild/linux-x64" could not be found\nand more'))
    const { message, fix } = await checkEsbuild(broken)
    expect(message).toMatch(/could not be found$/)
    expect(fix).toBe('Run: npm ci --include=optional')
  })

  it('packages: exactly those that are missing or of another version, but for optional ones', () => {
    const installed = fc.constantFrom('same', 'other', 'missing', 'deleted')
    const packages = fc.array(fc.record({ installed, optional: fc.boolean(), nested: fc.boolean() }), { maxLength: 6 })
    fc.assert(
      fc.property(packages, (list) => {
        const path = (i: number) => `${list[i]!.nested ? 'slides/' : ''}node_modules/@some/package-${i}`
        const lock = (have: (entry: (typeof list)[number]) => string | undefined) =>
          JSON.stringify({
            packages: Object.fromEntries([
              ['', { version: '0.1.0' }],
              ...list.flatMap((entry, i) => {
                const version = have(entry)
                return version === undefined ? [] : [[path(i), { version, optional: entry.optional }] as const]
              }),
            ]),
          })
        put(
          'package-lock.json',
          lock(() => '1.0.0'),
        )
        put(
          'node_modules/.package-lock.json',
          lock(({ installed }) => ({ same: '1.0.0', other: '2.0.0', missing: undefined, deleted: '1.0.0' })[installed]),
        )
        rmSync(join(root, 'slides'), { recursive: true, force: true })
        rmSync(join(root, 'node_modules', '@some'), { recursive: true, force: true })
        for (const [i, { installed }] of list.entries()) {
          if (installed === 'same' || installed === 'other') put(join(path(i), 'package.json'), '{}')
        }
        const first = list.findIndex(
          ({ installed, optional }) => installed !== 'same' && (installed !== 'missing' || !optional),
        )
        const { message, fix } = checkPackages(root)
        expect(fix).toBe(first < 0 ? undefined : 'Run: npm ci')
        if (first >= 0) expect(message).toContain(`@some/package-${first} `)
      }),
      cases(30),
    )
  })

  it('packages: the first that is wrong is named with both versions, and the others are counted', () => {
    const wanted = {
      'node_modules/a/node_modules/b': { version: '2' },
      'node_modules/c': { link: true },
      'node_modules/d': { link: true },
    }
    const says = (installed: object): string => {
      put('package-lock.json', JSON.stringify({ packages: wanted }))
      put('node_modules/.package-lock.json', JSON.stringify({ packages: installed }))
      for (const path of Object.keys(installed)) put(join(path, 'package.json'), '{}')
      return checkPackages(root).message
    }
    const b = (version: string) => ({ 'node_modules/a/node_modules/b': { version } })
    expect(says(b('1'))).toBe('The package b is 1; it must be 2. 2 more differ.')
    expect(says({ ...b('2'), 'node_modules/c': { version: '9' } })).toBe(
      'The package d is not installed; it must be there.',
    )
    expect(says({})).toContain('The package b is not installed')
  })

  it('packages that npm did not install', () => {
    put('package-lock.json', '{"packages":{}}')
    expect(checkPackages(root).fix).toBe('Run: npm ci')
  })

  it('the port, and names the next one that is free', async () => {
    fakePorts(4001, 4002)
    expect(await checkPort(4000)).toEqual({ check: 'port', message: 'Port 4000 is free for the slides.' })
    const { message, fix } = await checkPort(4001)
    expect(message).toContain('in use by another program')
    expect(fix).toMatch(/npx peerlab start --port 4003$/)
  })

  it('a saved file, a renamed folder and a judged lab file, and leaves nothing behind', async () => {
    expect(await checkWatching(root)).toEqual({ check: 'file-watching', message: 'A saved file is noticed.' })
    expect((await checkRenaming(root)).fix).toBeUndefined()
    const { message, fix } = await checkJudging(root)
    expect({ message, fix }).toEqual({ message: expect.stringMatching(/^A lab file was judged/), fix: undefined })
    expect(readdirSync(join(root, '.peerlab'))).toEqual([])
  })

  it('what goes wrong with them, and leaves nothing behind either', async () => {
    expect((await checkWatching(root, () => () => undefined, 1)).fix).toContain('Move Peerlab')
    const held = await checkRenaming(root, () => {
      throw new Error("EPERM: operation not permitted, rename 'new' -> 'done'")
    })
    expect(held).toMatchObject({ message: expect.stringContaining('EPERM'), fix: expect.stringContaining(root) })
    expect(readdirSync(join(root, '.peerlab'))).toEqual([])
  })

  it('the sandbox: pipes that cannot be made, Node that does not start, and limits that are not there', async () => {
    const isolation = { inForce: [], missing: ['limits of the system on memory: unknown'], doesNotHold: [] }
    const passed = { tasks: [{ status: 'passed' }], isolation } as unknown as LabReport
    const broken = { tasks: [{ status: 'crashed', message: 'the process broke down' }], isolation } as never
    expect(await checkJudging(root, async () => passed)).toEqual({
      check: 'judging',
      message: expect.stringContaining('Not in force here: limits of the system on memory: unknown.'),
    })
    const withoutPipes: JudgeWarmUp = ({ by }) =>
      by === 'bridge' ? Promise.resolve(passed) : Promise.reject(new Error('mkfifo: Operation not permitted\n…'))
    expect(await checkJudging(root, withoutPipes)).toEqual({
      check: 'judging',
      message: expect.stringMatching(/pipes in .*: mkfifo: Operation not permitted$/),
      fix: expect.stringContaining('TMPDIR'),
    })
    expect(await checkJudging(root, async () => broken)).toMatchObject({
      message: 'No lab file can be judged here: the process broke down',
      fix: expect.stringMatching(/npm/),
    })
  })

  it('the disk: from 500 MB on all is well', async () => {
    await fc.assert(
      fc.asyncProperty(fc.nat(2000), fc.constantFrom(1000, 4000, 8000), async (megabytes, bsize) => {
        const measure = (() =>
          Promise.resolve({ bsize, bavail: (megabytes * 1e6) / bsize })) as unknown as typeof statfs
        expect((await checkDisk(root, measure)).fix === undefined).toBe(megabytes >= 500)
      }),
      cases(100),
    )
  })
})
