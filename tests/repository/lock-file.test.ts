import { expect, it } from 'vitest'
import lock from '../../package-lock.json' with { type: 'json' }
import project from '../../package.json' with { type: 'json' }

interface Locked {
  readonly os?: string | readonly string[]
  readonly cpu?: string | readonly string[]
  readonly hasInstallScript?: boolean
  readonly optionalDependencies?: { readonly [name: string]: string }
}

const packages = lock.packages as { readonly [location: string]: Locked }

const systems = [
  ['linux', 'x64'],
  ['linux', 'arm64'],
  ['darwin', 'x64'],
  ['darwin', 'arm64'],
  ['win32', 'x64'],
  ['win32', 'arm64'],
] as const

it.each(systems)('every package with native binaries has a binary for %s on %s', (os, cpu) => {
  const isFor = (name: string): boolean => {
    const found = packages[`node_modules/${name}`]
    return [found?.os].flat().includes(os) && [found?.cpu].flat().includes(cpu)
  }
  // One platform's binary may depend on a library for that platform only.
  const native = Object.entries(packages).filter(
    ([, { cpu: ownCpu, optionalDependencies: names = {} }]) =>
      ownCpu === undefined && Object.keys(names).some((name) => packages[`node_modules/${name}`]?.cpu !== undefined),
  )
  expect(native.map(([location]) => location)).toContain('node_modules/esbuild')
  const unsupported = native.filter(([, { optionalDependencies }]) => !Object.keys(optionalDependencies!).some(isFor))
  // Vite runs without its one binary, which only reads the start time of a Windows process.
  expect(unsupported.map(([location]) => location).filter((location) => location !== 'node_modules/vite')).toEqual([])
})

it('no package depends on running its install script', () => {
  const scripted = Object.entries(packages).filter(([, { hasInstallScript }]) => hasInstallScript === true)
  const denied = Object.entries(project.allowScripts).filter(([, isAllowed]) => !isAllowed)
  expect(scripted.map(([location]) => location)).toEqual(denied.map(([name]) => `node_modules/${name}`))
})
