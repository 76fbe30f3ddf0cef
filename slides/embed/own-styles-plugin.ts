import type { Plugin } from 'vite'

/** What the theme's styles name of a page, and what has its place around a demo that stands on somebody else's. */
const places: { readonly [file: string]: readonly (readonly [string, string])[] } = {
  'palette.css': [
    [':root', '.embed'],
    ['html.dark', '.embed.dark'],
    ['  body {', '  .embed {'],
  ],
  'small-screen.css': [
    ['@media screen and (max-width: 900px)', '@container embed (max-width: 900px)'],
    ['@media (min-width: 620px)', '@container embed (min-width: 620px)'],
    ['#app .demo', '.embed .demo'],
    ['110vw', '75cqw'],
    ['60vw', '60cqw'],
  ],
}

/**
 * An element has its own styles, and a width that has nothing to do with the window's: the theme's rules for pages become
 * rules for the element.
 */
export function ownStylesPlugin() {
  return {
    name: 'peerlab:own-styles',
    enforce: 'pre' as const,
    transform(code: string, id: string): string | undefined {
      const [, file = ''] = /\/theme\/styles\/([\w-]+\.css)/.exec(id) ?? []
      return places[file]?.reduce((text, [from, to]) => {
        if (!text.includes(from)) throw new Error(`${file} has no "${from}" any more; see own-styles-plugin.ts`)
        return text.replaceAll(from, to)
      }, code)
    },
  }
}

/** Moves the bundle's CSS into its script, as the constant `peerlabStyles`. */
export function inlineStylesPlugin(): Plugin {
  return {
    name: 'peerlab:inline-styles',
    enforce: 'post',
    generateBundle(_, bundle) {
      const files = Object.values(bundle)
      const script = files.find((file) => file.type === 'chunk')!
      const styles = files.filter((file) => file.type === 'asset').find(({ fileName }) => fileName.endsWith('.css'))!
      delete bundle[styles.fileName]
      const css = Buffer.from(styles.source).toString()
      script.code = toAscii(`{const peerlabStyles=${JSON.stringify(css)};${script.code}\n}\n`)
    },
  }
}

/** Browsers decode a script in the host page's encoding, which isn't always UTF-8. */
function toAscii(code: string): string {
  return code.replaceAll(/[\u0080-\uFFFF]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
