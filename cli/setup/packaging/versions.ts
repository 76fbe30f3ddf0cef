import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import project from '../../../package.json' with { type: 'json' }
import { UsageError } from '../../shared/failure.ts'

/** All of our packages share one version. */
const packageDirs = ['.', ...project.workspaces, 'slides/theme', 'apps/embed/addon']

const ownVersion = /(?<=^ {2}"version": ")[^"]+/
const requiredVersion = /(?<="@peerlab\/[\w-]+": ")[^"]+/
const lockedVersion = /(?<="name": "(?:peerlab|@peerlab\/[\w-]+)",\s+"version": ")[^"]+/
const tarballVersion = /(?<=\bpeerlab-(?:engine-)?)\d[\w.-]*(?=\.tgz)/g
const releaseStepVersion =
  /(?<=^ +(?:npm run release:version -- |git commit .*release |git (?:tag|push origin) v))\d[\w.-]*/

const docsWithTarball = ['install.md', 'module-tutorial.md', 'own-workshop.md', 'writing-modules.md']

/**
 * Each file that has the version, with a pattern that matches every copy in it. We edit the lock file ourselves, because
 * `npm install` would also rewrite other entries, depending on npm's version and settings.
 */
export const versionPatterns: ReadonlyMap<string, RegExp> = new Map([
  ...packageDirs.map((dir) => [join(dir, 'package.json'), anyOf(ownVersion, requiredVersion)] as const),
  ['package-lock.json', anyOf(ownVersion, requiredVersion, lockedVersion)],
  [join('engine', 'core', 'version.ts'), /(?<=engineVersion = ')[^']+/g],
  ...docsWithTarball.map((name) => [join('docs', name), tarballVersion] as const),
  [join('cli', 'setup', 'releasing.md'), anyOf(tarballVersion, releaseStepVersion)],
])

/** Reads a version, or a tag such as `v1.2.3`. Build metadata isn't allowed, because npm discards it. */
export function parseVersion(text: string): string {
  const version = text.replace(/^v/, '')
  if (/^(?:(?:0|[1-9]\d*)\.){2}(?:0|[1-9]\d*)(?:-[\da-z-]+(?:\.[\da-z-]+)*)?$/i.test(version)) return version
  throw new UsageError(`Invalid version "${text}".`, 'Use a version such as 1.2.3, or 1.2.3-rc.1 for a prerelease.')
}

/** Sets every copy of the version below `root`. */
export function writeVersion(root: string, version: string): void {
  for (const [path, pattern] of versionPatterns) {
    const file = join(root, path)
    writeFileSync(file, readFileSync(file, 'utf8').replace(pattern, version))
  }
}

/** Throws unless every copy of the version below `root` is this one. */
export function checkVersion(root: string, version: string): void {
  for (const [path, pattern] of versionPatterns) {
    const found = readFileSync(join(root, path), 'utf8').match(pattern) ?? ['none']
    const other = found.find((each) => each !== version)
    if (other === undefined) continue
    throw new UsageError(
      `The release is ${version}, but ${path} has version ${other}.`,
      `Run "npm run release:version -- ${version}", commit the result, and move the tag to that commit.`,
    )
  }
}

function anyOf(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'), 'gm')
}
