import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { HtmlTagDescriptor, Plugin } from 'vite'

const query = '?gzip'

/**
 * Makes `import load from './large.wasm?gzip'` provide a function that returns the compressed file as a data URL, which
 * works without a server.
 *
 * @param isInPage build the data into the end of the page instead of into the script, which can then start without it
 */
export function gzipPlugin({ isInPage = false } = {}): Plugin {
  const tags: HtmlTagDescriptor[] = []
  return {
    name: 'peerlab:gzip',
    enforce: 'pre',
    transformIndexHtml: () => tags,
    load(id) {
      if (!id.endsWith(query)) return undefined
      const file = id.slice(0, -query.length)
      const url = `data:application/gzip;base64,${gzipSync(readFileSync(file)).toString('base64')}`
      if (!isInPage || this.environment.mode !== 'build') return `export default async () => '${url}'`
      const attrs = { type: 'application/gzip', id: basename(file) }
      tags.push({ tag: 'script', attrs, children: url, injectTo: 'body' })
      return `export default async () => {
  if (document.readyState === 'loading') await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve))
  return document.getElementById('${attrs.id}').textContent
}`
    },
  }
}
