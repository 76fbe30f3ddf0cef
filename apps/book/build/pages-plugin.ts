import type { Plugin, Rolldown } from 'vite'
import { withHead } from '../../../shared/page-head.ts'
import { pageFile, pathToRoot } from '../addresses.ts'
import { footerHtml } from '../footer.ts'
import { framedLinksScript } from '../framed-links.ts'
import { strings } from '../strings.ts'
import { chapterPicture } from './chapter-picture.ts'
import { listPages } from './list-pages.ts'
import { drawPreview, networkSvg } from './preview-image.ts'
import type { Renderer } from './renderer.ts'

/**
 * Emits a copy of index.html for each page, with its metadata.
 *
 * @param renderer adds what a published site needs: each page's prerendered content and its preview image
 */
export function pagesPlugin(renderer: Renderer | undefined): Plugin {
  return {
    name: 'peerlab:pages',
    enforce: 'post',
    transformIndexHtml: (html) =>
      html.replace('</title>', `</title>${framedLinksScript}`).replace('</body>', `${footerHtml}</body>`),
    async generateBundle(_options, bundle) {
      const index = bundle['index.html']
      if (index?.type !== 'asset') return
      const template = String(index.source)
      const css = Object.values(bundle)
        .map((file) => (file.type === 'asset' && file.fileName.endsWith('.css') ? String(file.source) : ''))
        .join('')
      this.emitFile({ type: 'asset', fileName: 'stills/home.svg', source: networkSvg(11, 900, 400) })
      for (const page of listPages()) {
        const { id, components, needsScript } = page
        const book = `${pathToRoot(id)}read/`
        const image = `stills/preview${id && `-${id}`}.png`
        const content = needsScript ? undefined : await renderer?.prerender(id, this)
        if (renderer !== undefined) {
          const preview = await drawPreview(page.preview, chapterPicture(content ?? '', css)).catch(
            (error: unknown) => {
              this.warn(`The link preview of read/${id} shows a network, because its figure failed: ${String(error)}`)
              return drawPreview(page.preview)
            },
          )
          this.emitFile({ type: 'asset', fileName: image, source: preview })
        }
        const preloads = chunksOf(components, bundle)
          .filter((name) => !template.includes(name))
          .map((name) => `<link rel="modulepreload" crossorigin fetchpriority="low" href="./${name}">`)
        const shell = template.replace('</head>', () => `${preloads.join('\n')}\n</head>`).replaceAll('"./', `"${book}`)
        const source = withHead(shell, { ...page, ...(renderer && { imageUrl: book + image }) }).replace(
          '<div id="app"></div>',
          () =>
            content === undefined
              ? `<div id="app" data-page="${id}"><noscript>${strings.needsScript}</noscript></div>`
              : `<div id="app" data-page="${id}" data-prerendered>${content}</div>`,
        )
        if (id === '') index.source = source
        else this.emitFile({ type: 'asset', fileName: pageFile(id), source })
      }
    },
    closeBundle: () => renderer?.close(),
  }
}

/** Lists the chunks that some modules need, so that the browser doesn't have to discover them one import at a time. */
function chunksOf(modules: readonly string[], bundle: Rolldown.OutputBundle): string[] {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
  const names = new Set(modules.flatMap((id) => chunks.find((chunk) => chunk.facadeModuleId === id)?.fileName ?? []))
  // Iterating over a Set also visits the items that are added during the loop.
  for (const name of names) {
    const chunk = bundle[name]
    if (chunk?.type === 'chunk') for (const imported of chunk.imports) names.add(imported)
  }
  return [...names]
}
