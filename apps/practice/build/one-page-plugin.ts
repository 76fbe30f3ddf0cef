/** The fields of a bundle output that this plugin reads. */
type BundleOutput =
  | { readonly type: 'chunk'; readonly code: string }
  | { readonly type: 'asset'; source: string | Uint8Array }

/** The script runs as soon as it arrives, so it follows the elements that it reads, but not the compiler's 5 MB. */
const scriptPlace = /(?=<script type="application\/gzip"|<\/body>)/

/**
 * Inlines the script and styles into the HTML. A single file can be shared on a USB drive and opened directly, even
 * though browsers block a file:// page from loading other files. It also keeps working offline once it has loaded.
 */
export function onePagePlugin() {
  return {
    name: 'peerlab:one-page',
    enforce: 'post' as const,
    generateBundle: {
      // Vite fills in the placeholders of dynamic imports after the other post plugins have run.
      order: 'post' as const,
      handler(_options: unknown, bundle: Record<string, BundleOutput>): void {
        const page = bundle['index.html']
        if (page?.type !== 'asset') return
        let html = String(page.source)
        for (const [name, file] of Object.entries(bundle)) {
          const tag = new RegExp(`<(script|link)[^>]*"\\./${name.replaceAll('.', '\\.')}"[^>]*>(?:</script>)?`)
          if (file === page || !tag.test(html)) continue
          if (file.type === 'asset') html = html.replace(tag, () => `<style>${String(file.source)}</style>`)
          else html = html.replace(tag, '').replace(scriptPlace, () => inlineScript(file.code))
          delete bundle[name]
        }
        page.source = html
      },
    },
  }
}

/**
 * Escapes sequences that would close the script tag or open an HTML comment. These sequences can only occur inside
 * strings.
 */
function inlineScript(code: string): string {
  return `<script type="module" async>${code.replaceAll(/<(?=\/script|script|!--)/gi, '\\x3C')}</script>`
}
