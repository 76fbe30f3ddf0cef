import { build } from 'esbuild'
import { fileURLToPath } from 'node:url'
import { projectRoot } from '../../shared/project.ts'

/** The scripts of a sandbox, each as one file that needs nothing beside it. */
export interface SandboxFiles {
  /** What runs in the process. CommonJS, because Node starts with it a third sooner than with ESM. */
  readonly process: string
  /** A script: what runs in each realm. Its last value is its function `begin`. */
  readonly realm: string
}

export async function bundleSandboxFiles(): Promise<SandboxFiles> {
  const [process, realm] = await Promise.all([
    // Strict, or a stack trace would hand its functions to the code in a realm.
    bundleOne('process.ts', { format: 'cjs', platform: 'node', banner: { js: "'use strict'" } }),
    bundleOne('realm.ts', {
      format: 'iife',
      platform: 'neutral',
      globalName: 'realm',
      // The wrapper keeps `realm` out of the global scope, where a submission could use it to take over the runtime.
      banner: { js: "(() => { 'use strict'" },
      footer: { js: 'return realm.begin })()' },
      define: { window: 'globalThis' }, // where a library looks for a place for its names
    }),
  ])
  return { process, realm }
}

async function bundleOne(name: string, options: Parameters<typeof build>[0]): Promise<string> {
  const entryPoint = fileURLToPath(new URL(name, import.meta.url))
  const { outputFiles = [] } = await build({
    ...options,
    entryPoints: [entryPoint],
    bundle: true,
    write: false,
    target: 'es2024',
    mainFields: ['module', 'main'],
    conditions: ['import'],
    absWorkingDir: projectRoot, // names in comments begin there
    logLevel: 'silent',
  })
  return outputFiles[0]!.text
}
