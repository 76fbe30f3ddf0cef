import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { scenarios } from '@peerlab/engine'
import vue from '@vitejs/plugin-vue'
import { defineConfig, type Plugin } from 'vite'
import { bundleSimulator } from '../../course/simulator/bundle-simulator.ts'
import { inlineStylesPlugin, ownStylesPlugin } from './own-styles-plugin.ts'

const here = import.meta.dirname
const instead = (find: RegExp, file: string) => ({ find, replacement: join(here, file) })

/** The theme's player as a custom element, in one script for any page. The simulator is the other one. */
export default defineConfig({
  root: here,
  base: './',
  cacheDir: join(here, '..', 'node_modules', '.vite-embed'),
  plugins: [vue(), ownStylesPlugin(), inlineStylesPlugin(), filesBesidePlugin()],
  define: { 'import.meta.env.BASE_URL': '"./"', 'import.meta.hot': 'undefined' },
  resolve: {
    alias: [
      instead(/^@slidev\/client$/, 'no-slides.ts'),
      instead(/^\..*\/run-place\.ts$/, 'run-place.ts'),
      instead(/^\..*\/labs\.ts$/, 'no-labs.ts'),
      instead(/^\..*\/registry\.ts$/, 'registry.ts'),
      instead(/^\..*\/fallback-key\.ts$/, 'no-recorded-runs.ts'),
      instead(/^\..*\/link-lines\.ts$/, 'link-lines.ts'),
    ],
  },
  build: {
    outDir: join(here, '..', 'dist', 'embed'),
    emptyOutDir: true,
    cssCodeSplit: false,
    chunkSizeWarningLimit: 1000,
    rolldownOptions: {
      input: join(here, 'element.ts'),
      checks: { emptyImportMeta: false }, // Vite's helper for pieces, of which there are none
      output: { format: 'iife', entryFileNames: 'peerlab-demo.js', codeSplitting: false },
    },
  },
})

/** The script beside it, and for frames a page for each scenario: a plain file server finds `embed/gossip`. */
function filesBesidePlugin(): Plugin {
  return {
    name: 'peerlab:files-beside',
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'simulator.js', source: await bundleSimulator() })
      const source = readFileSync(join(here, 'page.html'), 'utf8')
      for (const { id } of scenarios) this.emitFile({ type: 'asset', fileName: `${id}/index.html`, source })
    },
  }
}
