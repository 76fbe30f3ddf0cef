/** Tests the bundled engine that the CLI loads. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import * as engine from '@peerlab/engine'
import * as judging from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { buildEngine } from '../../../cli/shared/engine-build.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const folder = createTempDir()

test('the bundled engine has the same exports and run fingerprints as the source', () => {
  buildEngine(folder)
  // We use require() because Vitest would transform the whole bundle for import().
  const load = (file: string): typeof engine => createRequire(import.meta.url)(join(folder, file)) as typeof engine
  const built = load('index.js')
  expect(Object.keys(built)).toEqual(Object.keys(engine))
  expect(Object.keys(load('judging/index.js'))).toEqual(Object.keys(judging))
  // The lab entry point must share its classes with the main entry point instead of duplicating them.
  expect(load('lab.js').Requests).toBe(built.Requests)
  const fingerprintIn = ({ Run }: typeof engine): string => {
    const run = new Run({ scenario: 'gossip', seed: 7 })
    run.finish()
    return run.session.simulation.fingerprint
  }
  expect(fingerprintIn(built)).toBe(fingerprintIn(engine))
})
