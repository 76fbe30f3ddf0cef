import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const toolsWorkspace = 'tools'

/** Documented in outdated-packages.d.ts. This is JavaScript because install.js imports it. */
export function findOutdatedPackages(root, skipped = absentWorkspaces(root)) {
  // npm writes this file last, so it's missing after an interrupted install.
  const installed = readLockedPackages(join(root, 'node_modules', '.package-lock.json'))
  if (installed === undefined) return undefined

  const locked = readLockedPackages(join(root, 'package-lock.json')) || {}
  const devTools = Object.entries(locked).flatMap(([path, { devDependencies = {} }]) =>
    skipped.includes(path) ? [] : Object.keys(devDependencies),
  )
  const outdated = []
  for (const [path, wanted] of Object.entries(locked)) {
    if (!path.includes('node_modules/') || skipped.includes(wanted.resolved)) continue
    const name = path.split('node_modules/').pop()
    const isForTools =
      skipped.includes(toolsWorkspace) && (wanted.dev || wanted.devOptional) && !devTools.includes(name)
    // An optional package may be for another platform.
    if ((wanted.optional || isForTools) && installed[path] === undefined) continue
    // npm's record doesn't reflect directories that were deleted later.
    const found = existsSync(join(root, path, 'package.json')) ? installed[path] : undefined
    if (found !== undefined && (wanted.link || found.version === wanted.version)) continue
    outdated.push({ name, wanted: wanted.version, found: found && found.version })
  }
  return outdated
}

/** Lists the workspaces that not every clone needs, and that this one hasn't installed. */
export function absentWorkspaces(root) {
  return existsSync(join(root, 'node_modules', '@peerlab', toolsWorkspace)) ? [] : [toolsWorkspace]
}

function readLockedPackages(path) {
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')).packages : undefined
}
