import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { startLinter } from '../../support/linter.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const cwd = path.join(import.meta.dirname, '..', '..', '..')
const { lint, close } = await startLinter()
afterAll(close)

const simulationFiles = [
  'engine/core/x.ts',
  'engine/protocols/x.ts',
  'labs/03-gossip/gossip.ts',
  'solutions/03-gossip/gossip.ts',
]

describe('determinism rules', () => {
  it.each([
    ['Math.random()', 'host.random'],
    ["Math['random']()", 'host.random'],
    ['Date.now()', 'host.now'],
    ['new Date()', 'host.now'],
    ['performance.now()', 'host.now'],
    ['globalThis.Date.now()', 'Pass the value as an option'],
    ['setTimeout(f, 1)', 'host.setTimer'],
    ['setInterval(f, 1)', 'host.setTimer'],
    ['setImmediate(f)', 'host.setTimer'],
    ['queueMicrotask(f)', 'host.setTimer'],
    ['crypto.randomUUID()', 'host.random'],
    ['crypto.subtle', 'sha256 from'],
    ["fetch('https://example.org')", 'host.send'],
    ["new WebSocket('wss://example.org')", 'host.send'],
    ["process.env['HOME']", 'Pass the value as an option'],
    ["require('fs')", 'Use import'],
    ["import('./x.ts')", 'import statement'],
    ['async () => 1', 'onMessage or onTimer'],
    ['await f', 'onMessage or onTimer'],
    ['Promise.resolve(1)', 'onMessage or onTimer'],
    ['Math.log(2)', 'last bit'],
    ['Math.exp(2)', 'last bit'],
    ['Math.pow(2, 3)', 'last bit'],
    ['Math.sin(2)', 'last bit'],
    ['Math.log2(f)', 'last bit'],
    ['f ** 2', 'multiply in a loop'],
    ['2 ** f', 'multiply in a loop'],
    ['2 ** 0.5', 'multiply in a loop'],
    ["new Intl.NumberFormat('de')", 'toFixed'],
    ['(5).toLocaleString()', 'toFixed'],
    ["'a'.localeCompare('b')", 'a < b'],
    ["'I'.toLocaleLowerCase()", 'toLowerCase'],
    ['new WeakRef({})', 'with a size limit'],
    ['new FinalizationRegistry(f)', 'with a size limit'],
    ['localStorage', 'host.storage'],
    ["Buffer.from('a')", 'Uint8Array'],
  ])('rejects %s and mentions "%s"', async (code, suggestion) => {
    for (const file of simulationFiles) {
      const messages = await lint(file, `export const f = 1\nexport const x = ${code}`)
      expect(messages, file).toEqual([expect.stringContaining(suggestion)])
    }
  })

  it.each(simulationFiles)('rejects Temporal in %s and mentions host.now', async (file) => {
    expect(await lint(file, 'export const x = Temporal.Now.instant()')).toContainEqual(
      expect.stringContaining('host.now'),
    )
  })

  it.each([
    'export const x = [2 ** 32, 2n ** 64n, Math.floor(1.5), Math.sqrt(2), Math.imul(3, 4), Math.clz32(5)]',
    'export const now = (host: { now: number }) => host.now',
    'export function f(process: number, performance: number) { return process + performance }',
    'export function* count() { yield 1 }',
    'export type Later = Promise<Date>',
  ])('allows %s', async (code) => {
    for (const file of simulationFiles) expect(await lint(file, code), file).toEqual([])
  })

  it.each([
    ['engine/core/x.ts', 'Math.exp(1)', 'deterministic-math.ts'],
    ['labs/03-gossip/x.ts', 'Math.log2(1)', 'Math.clz32'],
    ['engine/core/x.ts', 'crypto', '@noble/hashes'],
    ['labs/03-gossip/x.ts', 'crypto', '@peerlab/engine/lab'],
    ['engine/core/x.ts', 'Date', 'simulation.now'],
  ])(
    "in %s, the lint message for %s suggests an alternative that's available in that file: %s",
    async (file, code, expected) => {
      expect(await lint(file, `export const x = ${code}`)).toEqual([expect.stringContaining(expected)])
    },
  )
})

describe('rules for engine tests', () => {
  const engineTests = ['tests/engine/x.test.ts', 'tests/published/x.test.ts', 'labs/03-gossip/contract/x.ts']

  it.each([
    ['Date.now()', 'must not sleep or read the clock'],
    ['new Date()', 'must not sleep or read the clock'],
    ['performance.now()', 'must not sleep or read the clock'],
    ['setTimeout(f, 1)', 'must not sleep'],
    ['Math.random()', 'must be reproducible'],
  ])('rejects %s with the message "%s"', async (code, expected) => {
    const snippet = `export const f = 1\nexport const x = ${code}`
    for (const file of engineTests) {
      expect(await lint(file, snippet), file).toEqual([expect.stringContaining(expected)])
    }
    for (const file of ['tests/cli/x.test.ts', 'cli/x.ts']) expect(await lint(file, snippet), file).toEqual([])
  })

  it('the determinism rules allow await, and allow creating a Date from an explicit value', async () => {
    const code = 'export const x = await new Date(0)'
    for (const file of engineTests) expect(await lint(file, code), file).toEqual([])
  })
})

const layers = ['core', 'crypto', 'layers', 'protocols', 'measures', 'framework', 'scenarios', 'judging']
const allowedImports: Record<string, readonly string[]> = {
  core: ['core'],
  crypto: ['core', 'crypto'],
  layers: ['core', 'crypto', 'layers'],
  protocols: ['core', 'crypto', 'layers', 'protocols'],
  measures: ['core', 'measures'],
  framework: ['core', 'measures', 'framework'],
  scenarios: ['core', 'crypto', 'layers', 'protocols', 'measures', 'framework', 'scenarios'],
  judging: ['core', 'crypto', 'layers', 'protocols', 'measures', 'framework', 'scenarios', 'judging'],
}
const layerPairs = layers.flatMap((from) => layers.map((to) => [from, to, allowedImports[from]!.includes(to)] as const))

describe('import rules', () => {
  it.each(layerPairs)('engine/%s may import engine/%s: %s', async (from, to, allowed) => {
    const messages = await lint(`engine/${from}/x.ts`, `import '../${to}/y.ts'`)
    if (allowed) expect(messages).toEqual([])
    else
      expect(messages).toEqual([
        expect.stringMatching(/core ← crypto ← layers ← protocols.*Move the shared code to a lower layer/),
      ])
  })

  const forbiddenImports = [
    ['engine/core/x.ts', 'node:fs', 'also runs in browsers'],
    ['engine/scenarios/x.ts', 'fs', 'also runs in browsers'],
    ['engine/scenarios/x.ts', '@peerlab/engine', 'by its relative path'],
    ['engine/scenarios/x.ts', '../../slides/modules.ts', 'or on the slides'],
    ['cli/shared/x.ts', '../grading/grader.ts', 'Imports in cli/ go one way'],
    ['cli/class/grades/x.ts', '../../main.ts', 'Imports in cli/ go one way'],
    ['engine/scenarios/x.ts', '../../cli/main.ts', 'or on the slides, CLI'],
    ['engine/scenarios/x.ts', '../../tests/support/nodes.ts', 'labs, or tests'],
    ['engine/protocols/x.ts', '../../labs/03-gossip/gossip.ts', 'labs, or tests'],
    ['engine/protocols/x.ts', 'cborg', 'must not depend on more packages'],
    ['engine/protocols/x.ts', '../index.ts', 'a lower layer'],
    ['engine/core/x.ts', '../corexx/y.ts', 'a lower layer'],
    ['engine/lab.ts', './protocols/push.ts', 'a lower layer'],
    ['engine/newroom/x.ts', './y.ts', 'add its layer'],
    ['cli/main.ts', '../engine/core/simulation.ts', "from '@peerlab/engine'"],
    ['cli/main.ts', '@peerlab/engine/core/simulation.ts', 'or its /protocols'],
    ['ui/figures/network.ts', '../../engine/core/random.ts', "from '@peerlab/engine'"],
    ['tests/published/x.test.ts', '../../engine/core/random.ts', "from '@peerlab/engine'"],
    ['tests/support/x.ts', '../../engine/index.ts', "from '@peerlab/engine'"],
    ['labs/03-gossip/contract/x.ts', '../../../engine/core/random.ts', '@peerlab/engine/judging'],
    ['tests/engine/x.test.ts', '@peerlab/engine/core/random.ts', '../../engine/'],
    ['labs/03-gossip/gossip.ts', '@peerlab/engine', "from '@peerlab/engine/lab'"],
    ['labs/03-gossip/gossip.ts', '../../engine/lab.ts', 'Host, Protocol'],
    ['labs/03-gossip/gossip.ts', '../../engine/protocols/gossip.ts', 'You implement everything else'],
    ['labs/03-gossip/gossip.ts', '../../solutions/03-gossip/gossip.ts', 'its own directory'],
    ['labs/03-gossip/gossip.ts', '../00-hello/hello.ts', 'its own directory'],
    ['labs/03-gossip/gossip.ts', 'node:crypto', 'sha256'],
    ['labs/03-gossip/gossip.ts', 'cborg', 'its own directory'],
    ['solutions/03-gossip/gossip.ts', '../../labs/03-gossip/gossip.ts', 'its own directory'],
    ['labs/03-gossip/contract/index.ts', 'vitest', 'no test runner'],
    ['labs/03-gossip/contract/index.ts', 'node:fs', 'as arguments'],
    ['labs/03-gossip/gossip.ts', '@peerlab/engine/judging', 'its own directory'],
    ['engine/judging/subject/x.ts', '../../scenarios/run.ts', 'a lower layer'],
  ] as const

  it.each(forbiddenImports)('in %s, rejects an import of %s with the message "%s"', async (file, from, expected) => {
    expect(await lint(file, `import '${from}'`)).toEqual([expect.stringContaining(expected)])
  })

  it.each([
    ['engine/core/random.ts', '@noble/hashes/sha2.js'],
    ['engine/lab.ts', '@noble/hashes/sha2.js'],
    ['engine/lab.ts', './layers/repeating-timer.ts'],
    ['engine/index.ts', './scenarios/run.ts'],
    ['cli/main.ts', '@peerlab/engine'],
    ['cli/grade.ts', '@peerlab/engine/judging'],
    ['ui/labs/code/grade-code.ts', '@peerlab/engine/judging'],
    ['cli/grade.ts', 'node:fs'],
    ['ui/figures/network.ts', '@peerlab/engine'],
    ['ui/figures/network.ts', 'vue'],
    ['ui/labs/code/load-code.ts', '@peerlab/engine/lab'],
    ['tests/published/x.test.ts', '@peerlab/engine'],
    ['tests/engine/x.test.ts', '../../engine/core/random.ts'],
    ['tests/engine/x.test.ts', '@peerlab/engine'],
    ['tests/engine/x.test.ts', '@peerlab/engine/protocols'],
    ['labs/03-gossip/contract/index.ts', '@peerlab/engine/judging'],
    ['labs/03-gossip/contract/index.ts', './evidence.ts'],
    ['solutions/03-gossip/mistakes.ts', '@peerlab/engine/judging'],
    ['labs/03-gossip/gossip.ts', '@peerlab/engine/lab'],
    ['labs/03-gossip/gossip.ts', './table.ts'],
    ['solutions/03-gossip/gossip.ts', './table.ts'],
  ])('in %s, allows an import of %s', async (file, from) => {
    expect(await lint(file, `import '${from}'`)).toEqual([])
  })

  it.each([
    "import { x } from 'FROM'\nexport const y = x",
    "import type { X } from 'FROM'\nexport type Y = X",
    "export { x } from 'FROM'",
    "export * from 'FROM'",
    "export type X = import('FROM').X",
    "export const x = await import('FROM')",
  ])('enforces the import direction for the syntax %s', async (form) => {
    const messages = await lint('cli/x.ts', form.replace('FROM', '../engine/core/x.ts'))
    expect(messages).toEqual([expect.stringContaining("from '@peerlab/engine'")])
  })
})

describe('global rules', () => {
  it('the linter rejects default exports, except in files where a tool requires a default export', async () => {
    const code = 'export default 1'
    for (const file of ['engine/core/x.ts', 'labs/03-gossip/x.ts', 'cli/x.ts', 'tests/cli/x.ts', 'tests/engine/x.ts']) {
      expect(await lint(file, code), file).toEqual([expect.stringContaining('Use a named export')])
    }
    for (const file of ['vitest.config.ts', 'slides/vite.config.ts', 'slides/theme/setup/x.ts', 'slides/vue.d.ts']) {
      expect(await lint(file, code), file).toEqual([])
    }
  })

  it('rejects an expression that has no effect', async () => {
    const code = 'export let x = 1\nx === 2\nx = 3'
    expect(await lint('cli/x.ts', code)).toEqual([expect.stringContaining('This expression has no effect')])
  })

  it('limits files to 400 lines', async () => {
    const lintLines = (lines: number) => lint('cli/x.ts', `${'// a\n'.repeat(lines - 1)}export {}`)
    expect(await lintLines(400)).toEqual([])
    expect(await lintLines(401)).toEqual([expect.stringContaining('too many lines')])
  })

  it('the formatter removes semicolons and uses single quotes', () => {
    const args = ['node_modules/oxfmt/bin/oxfmt', '--stdin-filepath', 'cli/x.ts']
    const { stdout } = spawnSync(process.execPath, args, { cwd, input: 'export const x = "a";\n', encoding: 'utf8' })
    expect(stdout).toBe("export const x = 'a'\n")
  })

  it.each([
    ['const x = 1\nexport {}', 'never used'],
    ['export const x: any = 1', '`any`'],
    ['let x = 1\nexport const y = x', 'never reassigned'],
    ['export const x = (y: number) => y == 1', 'Expected ==='],
    ['// oxlint-disable-next-line no-debugger\nexport {}', 'Unused'],
  ])('a standard rule rejects %j', async (code, expected) => {
    expect(await lint('cli/x.ts', code)).toEqual([expect.stringContaining(expected)])
  })

  it('rejects floating promises and numeric sorts without a comparator', () => {
    const dir = createTempDir()
    writeFileSync(path.join(dir, 'x.ts'), 'export const f = async () => [3, 1].sort()\nf()\n')
    const args = ['node_modules/oxlint/bin/oxlint', '--config', 'oxlint.config.ts', '--format', 'json', dir]
    const { stdout } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
    const { diagnostics } = JSON.parse(stdout) as { diagnostics: { code: string }[] }
    expect(new Set(diagnostics.map(({ code }) => code))).toEqual(
      new Set(['typescript(no-floating-promises)', 'typescript(require-array-sort-compare)']),
    )
  })
})

it.each([
  ["test('a', () => symlinkSync('a', 'b'))", 1],
  ["test.skipIf(isRoot)('a', () => fs.symlink('a', 'b', 'dir'))", 1],
  ["test('a', () => symlinkSync('a', 'b', 'junction'))", 0],
  ["test.skipIf(process.platform === 'win32').each([1])('a', () => symlinkSync('a', 'b'))", 0],
])('in a quick test, %s has %d links that Windows refuses', async (code, count) => {
  expect(await lint('tests/x.test.ts', code)).toHaveLength(count)
})

describe('browser support', () => {
  it.each([
    'Map.groupBy([], String)',
    'Promise.withResolvers()',
    'new Set().union(new Set())',
    'new Map().values().map(String)',
    'document.body.showPopover()',
    '/a/v',
    'new Map().keys().toArray()',
    'new Map().entries().some(String)',
    'Iterator.concat([])',
    'new Map().getOrInsert(1, 2)',
    "RegExp.escape('a')",
    'Promise.try(String)',
    'Error.isError(1)',
    'Math.sumPrecise([])',
    "JSON.rawJSON('1')",
    'new Uint8Array().toHex()',
    'new Uint8Array().toBase64()',
    "Uint8Array.fromHex('')",
    "Uint8Array.fromBase64('')",
    "Temporal.PlainDate.from('2027-02-08')",
    'new Date(0).toTemporalInstant()',
    'new Float16Array()',
    'new DisposableStack()',
    'Symbol.dispose',
    'new ArrayBuffer(1).transfer()',
    "new Intl.Locale('en').getWeekInfo()",
  ])('rejects %s in browser code', async (code) => {
    for (const file of ['ui/x.ts', 'shared/x.ts', 'stage/protocol/x.ts'])
      expect(await lint(file, `export const x = ${code}`), file).toEqual([expect.stringContaining('Safari 16.4')])
  })

  it.each([
    'engine/core',
    'compiler',
    'course',
    'network',
    'recording',
    'labs/03-gossip/contract',
    'solutions/03-gossip',
  ])('also applies to %s', async (dir) => {
    expect(await lint(`${dir}/x.ts`, 'export const x = Error.isError(1)')).toEqual([
      expect.stringContaining('Safari 16.4'),
    ])
  })

  it.each([
    ['cli/x.ts', 'Map.groupBy([], String)'],
    ['ui/x.ts', 'Object.values({}).map(String)'],
    ['ui/x.ts', 'Array.fromAsync([])'],
    ['ui/x.ts', 'host.storage.keys().map(String)'],
    ['ui/x.ts', 'new ArrayBuffer(1).transfer?.()'],
  ])('allows %s to call %s', async (file, code) => {
    expect(await lint(file, `export const x = ${code}`)).toEqual([])
  })
})

describe('side effects inside expressions', () => {
  const lintBody = (code: string) => lint('cli/x.ts', `export function run(f, x) { f(x); ${code} }`)

  it.each(['f((x = 1))', 'return void (x += 1)', 'return (f(), x)', 'x && f()'])('rejects %s', async (code) => {
    expect(await lintBody(code)).toEqual([expect.stringContaining('its own statement')])
  })

  it.each(['f(() => (x = 1))', 'return (x ??= f())', 'return (0, eval)(x)'])('allows %s', async (code) => {
    expect(await lintBody(code)).toEqual([])
  })
})
