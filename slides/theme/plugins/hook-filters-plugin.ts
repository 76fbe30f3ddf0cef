/**
 * Rolldown calls from Rust into JavaScript for each hook and each of our 20,000 imports, unless the hook declares a
 * filter. Most plugins in a Slidev build declare none, and return at once for all but a few IDs.
 */
import type { Plugin } from 'vite'
import { trustedFile } from './trusted-files.ts'

const hookNames = ['resolveId', 'load', 'transform'] as const

type Filters = { readonly [Hook in (typeof hookNames)[number]]?: RegExp | { include: RegExp; exclude: RegExp } }

const virtualModule = (id: RegExp): Filters => ({ resolveId: id, load: id })

/** By plugin name. Each pattern must match every ID that its hook acts on, so check them when you upgrade Slidev. */
const filters: { readonly [plugin: string]: Filters } = {
  'peerlab:cursor': virtualModule(/~icons/),
  'peerlab:math-fonts': { transform: /katex/ },
  'peerlab:module-components': { transform: /\.(?:vue|md)/ },
  'peerlab:notes': { transform: /\.frontmatter/ },
  'peerlab:script': { load: /\?script/ },
  'peerlab:slidev-patches': { transform: /@slidev\// },
  'slidev:slide-import-guard': { transform: { include: /__slidev_|^\/@slidev\//, exclude: trustedFile } },
  'unocss:devtools': virtualModule(/unocss/),
  'unocss:global:build:scan': virtualModule(/uno/),
  'unplugin-icons': virtualModule(/icons/),
  'unplugin-vue-markdown': { transform: /\.md/ },
  'vite-plugin-vue-server-ref': virtualModule(/server-re(?:f|active)/),
}

/** Adds the missing filters, which speeds up the build without changing its output. */
export const hookFiltersPlugin: Plugin = {
  name: 'peerlab:hook-filters',
  apply: 'build',
  configResolved({ plugins }) {
    for (const plugin of plugins) {
      for (const name of hookNames) {
        const hook = plugin[name]
        const id = filters[plugin.name]?.[name]
        if (hook === undefined || id === undefined) continue
        const declared = typeof hook === 'function' ? { handler: hook } : hook
        Object.assign(plugin, { [name]: { filter: { id }, ...declared } })
      }
    }
  },
}
