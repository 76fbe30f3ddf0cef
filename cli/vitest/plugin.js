/** Documented in plugin.d.ts. This is JavaScript because Node doesn't strip types in node_modules. */
import '../bin/require-node.js'
import { tsImport } from 'tsx/esm/api'

export async function peerlab() {
  if (process.versions.bun !== undefined)
    throw new Error('The labs need Node, but Vitest is running on Bun.\nRun "bunx vitest", without --bun.')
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
