/** Tests the student's commands on a machine without Rust or Go. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { compiledStarter, sdkDir } from '../../../../cli/grading/languages/index.ts'
import type * as Doctor from '../../../../cli/setup/doctor/check-language.ts'
import { fakeGrader } from '../../support/fake-grader.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { beginWithLabs, inWorkspace, namesIn, progress, runCli, workspace } from '../../support/workspace.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const { checkLanguage, languagesToCheck } = await inWorkspace<typeof Doctor>('setup/doctor/check-language.ts')

restoreAfterEach()
beginWithLabs('00-hello', '03-gossip', '07-nat', '10-swarm')

beforeEach(() => {
  fakeGrader()
  vi.stubEnv('PATH', createTempDir())
})

const inLab = (path: string): string => join(workspace, 'labs', '03-gossip', path)
const read = (path: string): string => readFileSync(inLab(path), 'utf8')

test('--lang writes a project that refers to the SDK, and says how to install a missing toolchain', async () => {
  const { code, out, err } = await runCli('lab check gossip --lang rust')
  expect(out).toContain('Created a Rust project in labs/03-gossip/rust.')
  expect(namesIn('labs', '03-gossip', 'rust')).toEqual(['.gitignore', 'Cargo.toml', 'README.md', 'src'])
  expect(resolve(inLab('rust'), /peerlab = \{ path = "(.*)"/.exec(read('rust/Cargo.toml'))![1]!)).toBe(
    join(sdkDir, 'rust'),
  )
  expect(err).toContain('rustup target add wasm32-unknown-unknown')
  expect(code).toBe(3)
})

test('--lang restores missing project files without overwriting any work', async () => {
  await runCli('lab check gossip --lang go')
  writeFileSync(inLab('go/gossip.go'), 'mine')
  rmSync(inLab('go/go.mod'))
  await runCli('lab check gossip --lang go')
  expect([read('go/gossip.go'), existsSync(inLab('go/go.mod'))]).toEqual(['mine', true])
})

test('hints, the solution, and the list of labs follow the remembered language', async () => {
  await runCli('lab check gossip --lang go')
  expect((await runCli('lab hint gossip')).out).toContain('How can OnMessage tell')
  expect((await runCli('lab solution gossip')).out).toMatch(/^package main/)
  expect((await runCli('lab solution gossip --lang rust')).out).toContain('impl Protocol for Gossip')
  expect((await runCli('lab list')).out).toContain('; in Go')
})

test('a lab that hasn’t been started takes the latest language, and one with TypeScript work keeps it', async () => {
  writeFileSync(inLab('gossip.ts'), 'export class Gossip {}')
  await runCli('lab check hello --lang rust')
  expect((await runCli('lab hint gossip')).out).toContain('onMessage')
  await runCli('lab check gossip --lang go')
  rmSync(join(workspace, 'labs', '00-hello', 'language.txt'))
  rmSync(inLab('go'), { recursive: true }) // Otherwise, the next step would be to continue that lab.
  expect((await runCli('lab next')).out).toContain('labs/00-hello/go/README.md')
  expect(namesIn('labs', '00-hello', 'go')).toContain('hello.go')
})

test('switching the language clears the lab’s passed tasks, and --lang ts switches back', async () => {
  progress.update('03-gossip', (before) => ({ ...before, passed: ['deliver'] }))
  await runCli('lab check gossip --lang rust')
  expect(progress.of('03-gossip').passed).toEqual([])
  await runCli('lab check gossip --lang ts')
  expect((await runCli('lab hint gossip --task deliver')).out).toContain('onMessage')
})

test('reset backs up the project’s code, restores its starter, and leaves the TypeScript file alone', async () => {
  await runCli('lab check gossip --lang go')
  for (const path of ['go/gossip.go', 'go/repair.go', 'gossip.ts']) writeFileSync(inLab(path), 'mine')
  await runCli('lab reset gossip')
  expect(namesIn('.peerlab', 'backups', '03-gossip-1', 'go')).toEqual(['gossip.go', 'repair.go'])
  expect([read('go/gossip.go'), read('gossip.ts')]).toEqual([compiledStarter(findManifest('03-gossip'), 'go'), 'mine'])
})

test('reset keeps a TypeScript lab in TypeScript for a student who prefers Go', async () => {
  writeFileSync(inLab('gossip.ts'), 'mine')
  mkdirSync(join(workspace, '.peerlab'), { recursive: true })
  writeFileSync(join(workspace, '.peerlab', 'language.txt'), 'go\n')
  await runCli('lab reset gossip')
  expect(read('language.txt')).toBe('ts\n')
})

test.each([
  ['lab check nat --lang rust', 'Labs in Rust: 00-hello, 03-gossip'],
  ['lab check 03-gossip/once --lang go', "Use just the lab's name: 03-gossip"],
  ['lab check gossip --lang zig', 'Unknown language "zig" for --lang.'],
])('"%s" is a usage error that changes nothing', async (line, message) => {
  expect(await runCli(line)).toMatchObject({ code: 2, err: expect.stringContaining(message) as string })
  expect(existsSync(join(workspace, '.peerlab', 'language.txt'))).toBe(false)
})

test('doctor explains how to go back to TypeScript when a chosen toolchain is missing', async () => {
  await runCli('lab check gossip --lang go')
  expect((await checkLanguage('go', () => {})).fix).toContain('npx peerlab lab check 03-gossip --lang ts')
})

test('doctor checks a toolchain only once it’s been chosen or asked about', async () => {
  expect([languagesToCheck(undefined), languagesToCheck('rust')]).toEqual([[], ['rust']])
  await runCli('lab check gossip --lang go')
  expect(languagesToCheck(undefined)).toEqual(['go'])
  expect(await checkLanguage('go', () => {})).toMatchObject({
    fix: expect.stringContaining('https://go.dev/dl') as string,
  })
})

test('says that a lab is TypeScript only once the student has chosen Rust', async () => {
  expect((await runCli('lab check nat')).out).not.toContain('TypeScript only')
  await runCli('lab check gossip --lang rust')
  expect((await runCli('lab check nat')).out).toContain(
    'This lab is TypeScript only. The next lab in Rust is 10-swarm.',
  )
})
