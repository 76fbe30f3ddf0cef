import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * The directories whose components use no UnoCSS utilities, and whose slides import only from the course. Builds skip
 * both checks for them. They're listed by name so that any other directory, such as an author's module, gets both.
 */
const trustedDirs = {
  ui: ['charts', 'dashboard', 'debugger', 'demo', 'drawing', 'figures', 'labs', 'page', 'pictures', 'views', 'votes'],
  'slides/theme': ['components', 'deck', 'layouts', 'overlays', 'pages', 'presenter'],
  slides: [
    '01-centralized-vs-decentralized',
    '02-discovery',
    '03-gossip',
    '04-partitions',
    '05-eclipse',
    '06-libp2p',
    '07-nat',
    '08-dos',
    '09-search',
    '10-swarms',
    '11-trust',
    '12-privacy',
    '13-chains',
    '14-storage',
    '15-futures',
    '16-production',
    '17-full-node',
  ],
}

const root = join(fileURLToPath(import.meta.url), '../../../../').replaceAll('\\', '/')
const dirs = Object.entries(trustedDirs).map(([parent, names]) => `${parent}/(?:${names.join('|')})`)

/** Matches the module IDs in those directories. */
export const trustedFile = new RegExp(`^${root.replace(/[$()*+.?[\]^{|}]/g, '\\$&')}(?:${dirs.join('|')})/`)

export const trustedComponent = new RegExp(`${trustedFile.source}.*\\.vue(?:\\?|$)`)
