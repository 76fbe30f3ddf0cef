/** Tests the files that `peerlab init` writes. init-module.slow.test.ts exercises a new module end to end. */
import { addScenario, Run, scenarios, type Scenario } from '@peerlab/engine'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { npmJunkRule } from '../../../shared/junk-files.ts'
import type * as Init from '../../../cli/setup/init/init-module.ts'
import { describeLabs, initWorkspace } from '../../../cli/setup/init/init-workspace.ts'
import { deckDependencies, writeModulePackage } from '../../../cli/shared/module-package.ts'
import { scenario } from '../../../cli/setup/init/new-module/scenarios/new-module.ts'
import { Relay } from '../../../cli/setup/init/new-module/solutions/new-module/relay.ts'
import { slidesTsconfig, tsconfig, workspaceFiles } from '../../../cli/labs/workspace/workspace-files.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { blobId, starterText } from '../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { normalizePaths } from '../../support/transcript.ts'
import slides from '../../../slides/package.json' with { type: 'json' }
import { dirWith, filesOf, gossip, writeFiles } from '../support/class.ts'
import { cliErrorOf, restoreAfterEach } from '../support/fakes.ts'
import { terminal } from '../support/terminal.ts'
import { beginWithLabs, inWorkspace, runCli, workspace } from '../support/workspace.ts'

const { initModule } = await inWorkspace<typeof Init>('setup/init/init-module.ts')

restoreAfterEach()
beginWithLabs('00-hello')

const jsonAt = (...path: readonly string[]): unknown => JSON.parse(readFileSync(join(...path), 'utf8'))

describe('a new module', () => {
  test('a new module uses the given name in every path and file, and records its starter code', async () => {
    const folder = createTempDir()
    process.chdir(folder)
    writeFiles(folder, { '.gitignore': 'mine' })
    const { code, out } = await runCli('module new my-2-hops')
    const files = filesOf(folder)
    expect(code).toBe(0)
    expect(files['.gitignore']).toBe('mine')
    expect(files['tsconfig.json']).toEqual(tsconfig(folder))
    expect(JSON.stringify(files)).not.toMatch(/new.module/i)
    const blob = blobId(files['labs/my-2-hops/relay.ts']!)
    expect(jsonAt(folder, 'labs/my-2-hops/manifest.json')).toMatchObject({
      title: expect.stringMatching(/^My 2 hops: /),
      starter: { 'relay.ts': blob },
    })
    expect(readdirSync(join(folder, '.peerlab', 'starters'))).toEqual([blob])
    expect(files).toHaveProperty(['slides/my-2-hops/slides.md'])
    expect(files).toHaveProperty(['package.json'])
    const text = normalizePaths(out, { dir: folder })
      .replace(/(?<=Select it: +)\S.*PEERLAB_WORKSPACE.*/, '<set PEERLAB_WORKSPACE>')
      .replace(/node .*?peerlab\.js"?/g, '<peerlab>')
    await expect(text).toMatchFileSnapshot('snapshots/module-new.txt')
  })

  test.each([
    ['taken', 'scenarios/taken.ts already exists'],
    ['gossip', 'A scenario or lab named "gossip" already exists'],
    ['mine', 'A scenario or lab named "mine" already exists'],
    ['  My  Topic 2!!', 'module new my-topic-2'],
    ['../up', 'module new up'],
    ['a--b', 'module new a-b'],
    ['2nd', 'module new relays'],
  ])('a new module can\'t be named "%s"', async (name, expected) => {
    const folder = dirWith({ 'scenarios/taken.ts': '' })
    writeFiles(workspace, { 'labs/mine/manifest.json': '{ "id": "mine" }' })
    const error = await cliErrorOf(() => initModule(terminal(), folder, name))
    expect(error[0]).toBe('2')
    expect(error).toEqual(expect.stringMatching(`${expected}(?![\\w-])`))
    expect(filesOf(folder)).toEqual({ 'scenarios/taken.ts': '' })
  })

  test('neither a new module nor a workspace can be initialized inside a clone of the Peerlab repository', async () => {
    // The invalid name and the temporary directory protect the clone even if this test fails.
    expect(await cliErrorOf(() => initModule(terminal(), join(projectRoot, 'labs'), '?'))).toMatch(
      /^2 .* inside a clone/,
    )
    process.chdir(createTempDir())
    expect(await cliErrorOf(() => initWorkspace(terminal(), '.'))).toMatch(/^2 .*"peerlab init" in a clone/)
    expect((await runCli('init')).err).toContain('The labs are already in')
  })
})

describe("a module's package.json", () => {
  test("a module's package.json is created with all required fields in an empty directory", () => {
    const folder = createTempDir()
    writeModulePackage(folder, 'a')
    expect(jsonAt(folder, 'package.json')).toEqual({
      ...{
        name: 'a',
        version: '0.1.0',
        type: 'module',
        keywords: ['peerlab-module'],
        devDependencies: deckDependencies,
      },
      scripts: { prepack: 'peerlab module check a' },
      files: ['protocols', 'scenarios', 'labs/a', 'slides/a', 'solutions/a', '!**/node_modules', npmJunkRule],
    })
    expect(deckDependencies['@slidev/cli']).toBe(slides.dependencies['@slidev/cli'])
  })

  test('updating package.json keeps existing fields, checks all modules before packing, and makes Peerlab a dev dependency', () => {
    const folder = createTempDir()
    const existing = {
      name: 'mine',
      scripts: { test: 't' },
      dependencies: { peerlab: '1', other: '2' },
      devDependencies: { '@slidev/cli': '3' },
    }
    writeFiles(folder, { 'package.json': JSON.stringify(existing) })
    for (const name of ['a', 'b']) writeModulePackage(folder, name)
    const { dependencies, ...manifest } = jsonAt(folder, 'package.json') as typeof existing
    expect(dependencies).toEqual({ other: '2' })
    expect(manifest).toMatchObject({
      ...{ name: 'mine', keywords: ['peerlab-module'], files: expect.arrayContaining(['labs/a', 'labs/b']) },
      scripts: { test: 't', prepack: 'peerlab module check a && peerlab module check b' },
      devDependencies: { peerlab: '1', '@slidev/cli': '3' },
    })
  })

  test("an existing package.json isn't overwritten if it's invalid JSON", async () => {
    const folder = dirWith({ 'package.json': '{' })
    expect(await cliErrorOf(() => writeModulePackage(folder, 'a'))).toMatch(/^3 Can't read .*package\.json/)
  })
})

describe('a workspace', () => {
  test('the workspace summary counts the graded labs and the warm-up lab separately', () => {
    expect(describeLabs([findManifest('00-hello'), gossip, gossip])).toBe('3 labs (2 graded and 1 warm-up)')
    expect(describeLabs([gossip])).toBe('1 lab')
    expect(describeLabs([gossip, findManifest('03-gossip-challenge')])).toBe('1 lab and 1 challenge')
  })

  test("a workspace gets each new lab's README, starter code, and manifest, plus an index README that lists all labs", () => {
    const files = Object.fromEntries(workspaceFiles([findManifest('00-hello'), gossip], [gossip], projectRoot))
    expect(Object.keys(files)).toEqual([
      'README.md',
      'tsconfig.json',
      ...['README.md', 'gossip.ts', 'gossip.test.ts', 'vitest.config.mts', 'manifest.json'].map(
        (name) => `labs/03-gossip/${name}`,
      ),
    ])
    expect(files['labs/03-gossip/gossip.ts']).toEqual(starterText(gossip, 'gossip.ts'))
    expect(JSON.parse(files['labs/03-gossip/manifest.json']!)).toEqual(gossip)
    expect(files['README.md']).toMatch(/\| \[00-hello\].*`hello\.ts` \|\n\| \[03-gossip\].*`gossip\.ts` \|\n/)
  })

  test.each([projectRoot, join(projectRoot, 'a', 'b')])(
    'a workspace gets a strict tsconfig.json that resolves the engine (%#)',
    (folder) => {
      const { compilerOptions, include } = JSON.parse(tsconfig(folder)) as {
        compilerOptions: { paths: { [name: string]: [string] } }
        include: string[]
      }
      const [path] = compilerOptions.paths['@peerlab/engine/lab']!
      expect(path).toEqual(expect.stringMatching(/^(?:\.\/|\.\.\/\.\.\/)engine/))
      expect(existsSync(resolve(folder, path))).toBe(true)
      expect(Object.values(compilerOptions)).not.toContain(false)
      expect(compilerOptions).toMatchObject({ strict: true, types: [], lib: expect.arrayContaining(['es2025', 'dom']) })
      expect(include).toEqual(expect.arrayContaining(['labs']))
    },
  )
})

describe('the module template', () => {
  test("its slides' tsconfig.json resolves the entry points of ui/ and the engine", () => {
    const dir = join(projectRoot, 'author', 'slides')
    const { paths } = JSON.parse(slidesTsconfig(dir)).compilerOptions
    expect(existsSync(resolve(dir, paths['@peerlab/ui/*'][0].replace('*', 'figures')))).toBe(true)
    expect(existsSync(resolve(dir, paths['@peerlab/engine'][0]))).toBe(true)
  })

  /** Delivers each [sender, message] pair to a relay, and returns what the relay sent and reported. */
  function relayed(messages: readonly (readonly [from: number, message: object])[]): string[] {
    const effects: string[] = []
    const host = {
      send: (to: number, { author, number }: Post) => effects.push(`${author}/${number} to ${to}`),
      report: (...report: unknown[]) => effects.push(JSON.stringify(report)),
    }
    const relay = new Relay(host as never)
    for (const [from, message] of messages) relay.onMessage(from as never, message as never)
    return effects
  }
  type Post = { readonly author: number; readonly number: number }
  const post = (author: number, number: number, type = 'post') => [9, { type, author, number }] as const

  test('the module template has a relay that forwards each new post once and reports malformed messages', () => {
    const subscribers = [1, 2].map((from) => [from, { type: 'subscribe' }] as const)
    expect(relayed([...subscribers, post(0, 2), post(0, 2), post(0, 1), post(5, 1)])).toEqual([
      '0/2 to 1',
      '0/2 to 2',
      '5/1 to 1',
      '5/1 to 2',
    ])
    for (const malformed of [post(-1, 1), post(0.5, 1), post(1, 0), post(1, 1.5), post(1, 1, 'other')])
      expect(relayed([...subscribers, malformed])).toEqual([JSON.stringify(['malformed', { type: malformed[1].type }])])
  })

  test("the template's servers publish five posts through each relay, and its apps count each post once", () => {
    const parameters = { relays: 2, servers: 3, apps: 2, copies: 2 }
    addScenario(scenario)
    onTestFinished(() => void (scenarios as Scenario[]).pop())
    const run = new Run({ scenario: scenario.id, seed: 1, parameters })
    const { world } = run
    const states = (): string =>
      Array.from({ length: run.session.simulation.size }, (_, node) => world.state(node)).join()
    run.finish({ until: 4500 })
    expect(states()).toBe('relay,relay,server,server,server,behind,behind')
    run.finish({ until: 5700 })
    expect(states().split(',').slice(5)).toMatchObject(['complete', 'complete'])
    expect(world.inspect(5)).toMatchObject({ seen: 15 })
    // Each relay gets 2 subscriptions and 30 posts, and sends 15 posts to each of 2 apps.
    expect(world.measures()).toEqual({ seen: 1, messages: 2 * (2 + 30 + 30) })
  })
})
