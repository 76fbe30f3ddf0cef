import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { bundleScenario, ScenarioFileError, type BundleTarget } from '../../../compiler/scenarios/bundle-scenario.ts'
import { dirWith } from '../../cli/support/class.ts'

const bundle = (source: string, target: BundleTarget = 'node') =>
  bundleScenario(join(dirWith({ 'a.ts': source }), 'a.ts'), target)

async function bundleError(source: string, target?: BundleTarget): Promise<string> {
  const error = await bundle(source, target).catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(ScenarioFileError)
  return (error as Error).message
}

test('bundles imported files in any text encoding, and includes a source map that points to those files', async () => {
  const utf16 = (name: string): Buffer => Buffer.from(`\ufeffexport const ${name} = '${name}'`, 'utf16le')
  const folder = dirWith({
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
  'when bundling for Node, the import %s stays external and is passed to the custom resolver',
  async (name) => {
    const source = `export * from '${name}'`
    expect((await bundle(source)).code).toContain(`from "${import.meta.resolve(name)}"`)
    expect((await bundle(source, (specifier) => `own:${specifier}`)).code).toContain(`from "own:${name}"`)
  },
)

test('tree-shakes the engine and rejects Node built-ins when bundling for the browser', async () => {
  const { code } = await bundle(
    "import { maxEffects } from '@peerlab/engine/lab'\nimport '@peerlab/engine/lab'",
    'browser',
  )
  expect(code.length).toBeLessThan(2000)
  expect(await bundleError("import 'node:fs'", 'browser')).toContain('Could not resolve "node:fs"')
  expect((await bundle("export * from 'node:fs'")).code).toContain('from "node:fs"')
})

test.each([
  ['@peerlab/engine/core', /: Unknown entry point "@peerlab\/engine\/core"\. Import from/],
  ['@peerlab/engines', /: Could not resolve "@peerlab\/engines"\n/],
  ['own/@peerlab/engine', /: Could not resolve "own\/@peerlab\/engine"\n/],
  ['./missing.ts', /: Could not resolve ".\/missing.ts"\n/],
  ['./gossip/../registry.ts', /That file is internal to Peerlab/],
  ['../../protocols/gossip.ts', /That file is internal to Peerlab/],
  ['protocols/gossip.ts', /"protocols\/gossip.ts"\n/],
])('rejects an import of %s, with a hint if it refers to the engine', async (path, reason) => {
  expect(await bundleError(`import '${path}'`)).toMatch(reason)
})

test('reports at most three errors, each with its file, line number, and source line', async () => {
  const lines = (await bundleError([1, 2, 3, 4].map((i) => `  import './${i}.ts'`).join('\n'))).split('\n')
  expect(lines).toEqual(
    [1, 2, 3].flatMap((i) => [`a.ts:${i}: Could not resolve "./${i}.ts"`, `    import './${i}.ts'`]),
  )
  expect(await bundleError('{\n')).toBe('a.ts:2: Unexpected end of file')
  await expect(bundleScenario(join(dirWith({}), 'a.ts'), 'node')).rejects.toThrow(/^Could not resolve ".*a\.ts"$/)
})

test('an import of a JavaScript file gets its TypeScript source if both exist', async () => {
  const folder = dirWith({
    'a.ts': "export * from './b.js'",
    'b.ts': 'export const b = 1',
    'b.js': 'export const b = 0',
  })
  const { files } = await bundleScenario(join(folder, 'a.ts'), 'node')
  expect(files.toSorted()).toEqual(['a.ts', 'b.ts'].map((name) => join(folder, name)))
})
