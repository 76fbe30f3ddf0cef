import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { linkEngine } from '../../../cli/setup/link-engine.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test('updating adds new entry points to the generated @peerlab/engine shim, but never modifies a real installed package', () => {
  const packages = join(createTempDir(), 'node_modules')
  const linked = join(packages, '@peerlab', 'engine', 'package.json')
  const entriesAfter = (exports: object): readonly string[] => {
    const engine = join(packages, 'peerlab', 'engine')
    mkdirSync(engine, { recursive: true })
    writeFileSync(join(engine, 'package.json'), JSON.stringify({ version: '0.1.0', license: 'MIT', exports }))
    linkEngine(join(packages, 'peerlab'))
    return Object.keys((JSON.parse(readFileSync(linked, 'utf8')) as { readonly exports: object }).exports)
  }
  expect(entriesAfter({ '.': './index.ts' })).toEqual(['.'])
  expect(entriesAfter({ '.': './index.ts', './lab': './lab.ts' })).toEqual(['.', './lab'])
  writeFileSync(linked, JSON.stringify({ license: 'MIT', exports: { '.': './other.js' } }))
  expect(entriesAfter({ '.': './index.ts', './lab': './lab.ts' })).toEqual(['.'])
})
