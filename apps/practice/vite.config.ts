import { join } from 'node:path'
import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'vite'
import { progressPlugin } from '../../shared/build-progress.ts'
import { entryPointsPlugin } from '../../ui/build/entry-points-plugin.ts'
import { scriptPlugin } from '../../ui/sandbox/script-plugin.ts'
import { esbuildPlugin } from './build/esbuild-plugin.ts'
import { hostApiPlugin } from './build/host-api-plugin.ts'
import { languagePlugin } from './editor/language/plugin.ts'
import { onePagePlugin } from './build/one-page-plugin.ts'
import { readmePlugin } from '../../ui/labs/code/readme-plugin.ts'
import { startersPlugin } from '../../ui/labs/code/starters-plugin.ts'
import { hintsPlugin } from './build/hints-plugin.ts'

const here = import.meta.dirname

/** Builds the practice site as one HTML file that needs neither Slidev nor a server, plus the optional language service. */
export default defineConfig({
  root: here,
  base: './',
  cacheDir: join(here, '..', '..', 'slides', 'node_modules', '.vite-practice'), // Separate from Slidev's cache, as both may run at once.
  plugins: [
    vue(),
    entryPointsPlugin(),
    readmePlugin(),
    hintsPlugin(),
    startersPlugin(),
    hostApiPlugin(),
    esbuildPlugin(),
    scriptPlugin({ isInPage: true }),
    languagePlugin(),
    onePagePlugin(),
    progressPlugin(),
  ],
  resolve: {
    alias: [
      { find: '@slidev/client', replacement: join(here, '../../slides/slidev-adapter.ts') },
      { find: /^\..*\/run-place\.ts$/, replacement: join(here, 'run-place.ts') },
    ],
  },
  server: { fs: { allow: [join(here, '..', '..')] } },
  build: {
    outDir: join(here, '..', '..', 'slides', 'dist', 'practice'),
    emptyOutDir: true,
    assetsInlineLimit: 200_000, // Large enough to inline the fonts.
    chunkSizeWarningLimit: 5000,
    rolldownOptions: { output: { codeSplitting: false } },
  },
})
