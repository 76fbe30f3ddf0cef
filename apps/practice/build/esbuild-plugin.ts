import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { gzipSync } from 'node:zlib'
import { esbuildElementId } from '../../../ui/labs/code/esbuild-element.ts'

const require = createRequire(import.meta.url)

/** Adds esbuild's WebAssembly build to the end of the page, as a data URL, which also works without a server. */
export function esbuildPlugin() {
  return {
    name: 'peerlab:esbuild',
    transformIndexHtml() {
      const compressed = gzipSync(readFileSync(require.resolve('esbuild-wasm/esbuild.wasm')))
      const attrs = { type: 'application/gzip', id: esbuildElementId }
      const children = `data:application/gzip;base64,${compressed.toString('base64')}`
      return [{ tag: 'script', attrs, children, injectTo: 'body' as const }]
    },
  }
}
