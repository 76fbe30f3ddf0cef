/** Documented in plugin.d.ts. This is JavaScript because Node doesn't strip types in node_modules. */
import { tsImport } from 'tsx/esm/api'
import { findBundledNode } from '../bin/bundled-node.js'
import { isSupported, minimumVersion } from '../bin/node-version.js'

export async function peerlab() {
  if (process.versions.bun !== undefined)
    throw new Error('The labs need Node, but Vitest is running on Bun.\nRun "bunx vitest", without --bun.')
  if (!isSupported()) runWorkersOnBundledNode()
  const options = { parentURL: import.meta.url, tsconfig: false }
  const { versionProblem } = await tsImport('./running-vitest.ts', options)
  if (versionProblem !== undefined) return unsupportedVersionPlugin(versionProblem)
  const { labsPlugin } = await tsImport('./labs-plugin.ts', options)
  return labsPlugin()
}

/** Fails only the test files that import Peerlab, because the workspace may have others. */
function unsupportedVersionPlugin(message) {
  return {
    name: 'peerlab',
    enforce: 'pre',
    resolveId(specifier) {
      if (/^@?peerlab\//.test(specifier)) throw new Error(message)
    },
  }
}

/** An editor starts Vitest with the system's Node, which may be too old for the grader. */
function runWorkersOnBundledNode() {
  const node = findBundledNode()
  if (node === undefined) {
    throw new Error(
      `Peerlab requires Node ${minimumVersion} or newer, but Vitest is running on ${process.versions.node}.\n` +
        'To see how to get it, run: npx peerlab doctor',
    )
  }
  process.execPath = node
  // This is all that Vitest's reporter lacks on Node 20.
  Map.groupBy ??= (items, keyOf) => {
    const groups = new Map()
    for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item])
    return groups
  }
}
