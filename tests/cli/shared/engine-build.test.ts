/** The engine as the command loads it: built to a few files. */
import { mkdtempSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as engine from '@peerlab/engine'
import * as judging from '@peerlab/engine/judging'
import { afterAll, expect, test } from 'vitest'
import { buildEngine } from '../../../cli/shared/engine-build.ts'
import { removeFolder } from '../../../cli/shared/remove-folder.ts'

const folder = mkdtempSync(join(tmpdir(), 'peerlab-engine-build-'))
afterAll(() => removeFolder(folder))

test('the built engine exports the same as its sources, and its runs have the same fingerprints', () => {
  buildEngine(folder)
  // With import() Vitest would first transform all of it.
  const load = (file: string): typeof engine => createRequire(import.meta.url)(join(folder, file)) as typeof engine
  const built = load('index.js')
  expect(Object.keys(built)).toEqual(Object.keys(engine))
  expect(Object.keys(load('judging/index.js'))).toEqual(Object.keys(judging))
  // What a lab's file gets is the same class, and not a copy of it.
  expect(load('lab.js').Requests).toBe(built.Requests)
  const fingerprintIn = ({ Run }: typeof engine): string => {
    const run = new Run({ scenario: 'gossip', seed: 7 })
    run.finish()
    return run.session.simulation.fingerprint
  }
  expect(fingerprintIn(built)).toBe(fingerprintIn(engine))
})
