/**
 * Adds today's entry points to browser-surface.json. With commits as arguments, it also adds all of their files in ui/
 * and slides/, for the releases whose authors imported by path. It never removes a member.
 */
import { execFileSync } from 'node:child_process'
import { globSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../../cli/shared/project.ts'
import { isOnNewComponent, readMembers, readSnapshot, snapshotFile, withoutMarker } from './browser-surface.ts'
import { createTempDir } from '../support/temp-dir.ts'

const snapshot = readSnapshot()

for (const commit of process.argv.slice(2)) {
  const dir = createTempDir()
  execFileSync('git', ['archive', '--output', join(dir, 'sources.tar'), commit, 'ui', 'slides'], { cwd: projectRoot })
  execFileSync('tar', ['-xf', 'sources.tar'], { cwd: dir })
  record(dir, '{ui,slides}/**/*.{ts,vue,css}')
}
record(projectRoot, 'ui/public/*.ts')

const rows = [...snapshot.keys()].sort().map((path) => [path, snapshot.get(path)!.join(' ')])
writeFileSync(snapshotFile, `${JSON.stringify(Object.fromEntries(rows), null, 2)}\n`)

function record(root: string, pattern: string): void {
  for (const file of globSync(pattern, { cwd: root, exclude: ['**/*.{d,test}.ts'] })) {
    const path = file.replaceAll('\\', '/')
    const members = readMembers(join(root, path))
    snapshot.set(path, merge(snapshot.get(path) ?? members, members))
  }
}

/** A prop may stay required only if every release of its component required it. */
function merge(earlier: readonly string[], later: readonly string[]): readonly string[] {
  const members = [...earlier, ...later].map((member) => {
    const isInBoth = earlier.includes(member) && later.includes(member)
    return isInBoth || isOnNewComponent(member, earlier) ? member : withoutMarker(member)
  })
  return [...new Set(members)]
}
