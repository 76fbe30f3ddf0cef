import { cpSync, globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { optionalPackages } from '../../../../cli/shared/optional-packages.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import cli from '../../../../cli/package.json' with { type: 'json' }
import { checkVersion, parseVersion, versionPatterns, writeVersion } from '../../../../cli/setup/packaging/versions.ts'
import { readPackedManifest, writeManifest } from '../../../../cli/setup/packed-manifest.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import project from '../../../../package.json' with { type: 'json' }
import { restoreAfterEach } from '../../support/fakes.ts'

restoreAfterEach()

describe('the published manifest', () => {
  test("the published manifest names the repository only when it's built in GitHub Actions", () => {
    vi.stubEnv('GITHUB_SERVER_URL', 'https://git.example')
    vi.stubEnv('GITHUB_REPOSITORY', 'ada/course')
    expect(readPackedManifest(projectRoot)).toHaveProperty('repository.url', 'git+https://git.example/ada/course.git')
    vi.stubEnv('GITHUB_REPOSITORY', undefined)
    expect(readPackedManifest(projectRoot)).not.toHaveProperty('repository')
  })

  test("repacking the offline package for a class doesn't add peer dependencies to its manifest", () => {
    const dir = createTempDir()
    writeManifest(dir, { ...readPackedManifest(projectRoot), peerDependencies: undefined })
    expect(readPackedManifest(dir)).not.toHaveProperty('peerDependencies')
  })

  test('lists every CLI dependency as required or optional, at the version that the tests use', () => {
    const published = { ...project.dependencies, ...optionalPackages.live, ...optionalPackages.browser }
    expect(published).toMatchObject({
      ...cli.dependencies,
      'playwright-core': project.devDependencies['playwright-core'],
    })
  })
})

describe('the release version', () => {
  test('the release version is the same in every package', () => {
    expect(() => checkVersion(projectRoot, project.version)).not.toThrow()
  })

  const next = '900.0.0-rc.1'

  function copyWithNextVersion(): string {
    const dir = createTempDir()
    for (const path of versionPatterns.keys()) cpSync(join(projectRoot, path), join(dir, path))
    writeVersion(dir, next)
    return dir
  }

  test("a new version reaches the manifest, the engine, and only our own packages' entries in the lock file", () => {
    const dir = copyWithNextVersion()
    const read = (root: string, path: string) => JSON.parse(readFileSync(join(root, path), 'utf8'))
    const raise = (manifest) => {
      manifest.version = next
      for (const dependencies of [manifest.dependencies ?? {}, manifest.devDependencies ?? {}])
        for (const name in dependencies) if (name.startsWith('@peerlab/')) dependencies[name] = next
      return manifest
    }
    const lock = raise(read(projectRoot, 'package-lock.json'))
    for (const workspace of ['', ...project.workspaces]) raise(lock.packages[workspace])
    expect(read(dir, 'package-lock.json')).toEqual(lock)
    expect(read(dir, 'package.json')).toEqual(raise(read(projectRoot, 'package.json')))
    expect(readFileSync(join(dir, 'engine/core/version.ts'), 'utf8')).toContain(`engineVersion = '${next}'`)
  })

  test('a new version leaves no old tarball in the manual', () => {
    const dir = copyWithNextVersion()
    const read = (path: string) => readFileSync(join(versionPatterns.has(path) ? dir : projectRoot, path), 'utf8')
    const pages = globSync(['README.md', 'docs/**/*.md', 'cli/setup/*.md'], { cwd: projectRoot })
    const tarballs = pages.flatMap((path) => read(path).match(/peerlab-\d\S*\.tgz/g) ?? [])
    expect(new Set(tarballs)).toEqual(new Set([`peerlab-${next}.tgz`]))
  })

  test.each(['slides/theme/package.json', 'package-lock.json', 'engine/core/version.ts'])(
    'the check fails if %s still has the previous version',
    (path) => {
      const dir = copyWithNextVersion()
      checkVersion(dir, next)
      cpSync(join(projectRoot, path), join(dir, path))
      expect(() => checkVersion(dir, next)).toThrow(`but ${join(path)} has version ${project.version}.`)
    },
  )

  test('the release version can be given as a tag', () => {
    expect(['v1.2.3', '1.2.3-rc.1'].map(parseVersion)).toEqual(['1.2.3', '1.2.3-rc.1'])
  })

  test.each(['', 'v1.2', '01.2.3', '1.2.3+build', '1.2.3-'])('the release version can\'t be "%s"', (text) => {
    expect(() => parseVersion(text)).toThrow(`Invalid version "${text}"`)
  })
})
