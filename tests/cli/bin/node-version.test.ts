import { expect, test } from 'vitest'
import { canRunClone, isSupported, minimumVersion } from '../../../cli/bin/node-version.js'
import project from '../../../package.json' with { type: 'json' }

const versions = ['20.22.0', '22.9.0', '22.12.9', '22.13.0', '22.21.1', '22.22.0', '23.11.0', '24.0.0']

test('supports Node 22.13 and newer', () => {
  expect(versions.filter((version) => !isSupported(version))).toEqual(['20.22.0', '22.9.0', '22.12.9'])
})

test('runs a clone on Node 22.22 and newer, except for Node 23', () => {
  expect(versions.filter((version) => canRunClone(version))).toEqual(['22.22.0', '24.0.0'])
})

test('package.json declares the same minimum version', () => {
  expect(project.engines.node).toBe(`>=${minimumVersion}`)
})
