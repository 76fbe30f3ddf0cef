/** Somebody's own files become one module that uses this engine, or a message that names file and line. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { bundleScenario, ScenarioFileProblem, type Place } from '../../../course/scenarios/bundle-scenario.ts'

function folderWith(files: { readonly [path: string]: string | Buffer }): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'peerlab-own-')))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), content)
  }
  return folder
}

const bundle = (source: string, place: Place = 'node') =>
  bundleScenario(join(folderWith({ 'a.ts': source }), 'a.ts'), place)

async function problemOf(source: string, place?: Place): Promise<string> {
  const error = await bundle(source, place).catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(ScenarioFileProblem)
  return (error as Error).message
}

test('a module has all its files in any encoding, and a source map that leads to them', async () => {
  const utf16 = (name: string): Buffer => Buffer.from(`\ufeffexport const ${name} = '${name}'`, 'utf16le')
  const folder = folderWith({
    'a.ts': "export * from './b.mts'\nexport * from './c.js'\nexport { default as d } from './d.json'",
    ...{ 'b.mts': utf16('b'), 'c.js': utf16('c'), 'd.json': '[4]' },
  })
  const { code, files } = await bundleScenario(join(folder, 'a.ts'), 'node')
  expect(files.toSorted()).toEqual(['a.ts', 'b.mts', 'c.js', 'd.json'].map((name) => join(folder, name)))
  expect({ ...(await import(`data:text/javascript,${encodeURIComponent(code)}`)) }).toEqual({ b: 'b', c: 'c', d: [4] })
  const map = JSON.parse(atob(/base64,(.*)/.exec(code)![1]!)) as { sourceRoot: string; sources: string[] }
  expect(map.sources.map((source) => map.sourceRoot + source)).toContain(pathToFileURL(join(folder, 'c.js')).href)
})

test.each(['@peerlab/engine', '@peerlab/engine/judging'])(
  'a process shares %s, and another program says where it is',
  async (name) => {
    const source = `export * from '${name}'`
    expect((await bundle(source)).code).toContain(`from "${import.meta.resolve(name)}"`)
    expect((await bundle(source, (specifier) => `own:${specifier}`)).code).toContain(`from "own:${name}"`)
  },
)

test('a page gets only the part of the engine that it uses, and no module of Node', async () => {
  const { code } = await bundle(
    "import { maxEffects } from '@peerlab/engine/lab'\nimport '@peerlab/engine/lab'",
    'browser',
  )
  expect(code.length).toBeLessThan(2000)
  expect(await problemOf("import 'node:fs'", 'browser')).toContain('Could not resolve "node:fs"')
  expect((await bundle("export * from 'node:fs'")).code).toContain('from "node:fs"')
})

test.each([
  ['@peerlab/engine/core', /: there is no "@peerlab\/engine\/core"; import what you need/],
  ['@peerlab/engines', /: Could not resolve "@peerlab\/engines"\n/],
  ['own/@peerlab/engine', /: Could not resolve "own\/@peerlab\/engine"\n/],
  ['./missing.ts', /: Could not resolve ".\/missing.ts"\n/],
  ['./gossip/../registry.ts', /which is a file of Peerlab/],
  ['../../protocols/gossip.ts', /which is a file of Peerlab/],
  ['protocols/gossip.ts', /"protocols\/gossip.ts"\n/],
])('an import of %s is refused, with a hint if it means the engine', async (path, reason) => {
  expect(await problemOf(`import '${path}'`)).toMatch(reason)
})

test('a message has at most three problems, each with its file, its line and the text of that line', async () => {
  const lines = (await problemOf([1, 2, 3, 4].map((i) => `  import './${i}.ts'`).join('\n'))).split('\n')
  expect(lines).toEqual(
    [1, 2, 3].flatMap((i) => [`a.ts:${i}: Could not resolve "./${i}.ts"`, `    import './${i}.ts'`]),
  )
  expect(await problemOf('{\n')).toBe('a.ts:2: Unexpected end of file')
  await expect(bundleScenario(join(folderWith({}), 'a.ts'), 'node')).rejects.toThrow(/^Could not resolve ".*a\.ts"$/)
})
