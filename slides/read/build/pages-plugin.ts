import { join } from 'node:path'
import type { Plugin } from 'vite'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import { courseModules } from '../../modules.ts'
import { strings } from '../strings.ts'

/** A page for each module, and for what is beside them: the same one, in a folder of its own, with its title. */
export function pagesPlugin(): Plugin {
  return {
    name: 'peerlab:pages',
    enforce: 'post',
    generateBundle(_options, bundle) {
      const page = bundle['index.html']
      if (page?.type !== 'asset') return
      const files = Object.values(bundle)
      /** What a page needs first is asked for at once, and not when the page's own script has been read. */
      const preloads = (modules: readonly string[], root: string): string => {
        const chunks = files.filter((file) => file.type === 'chunk')
        const names = new Set(
          modules.flatMap((id) => chunks.find((chunk) => chunk.facadeModuleId === id)?.fileName ?? []),
        )
        const styles = new Set<string>()
        // A set hands out what is added while it is walked.
        for (const name of names) {
          const next = bundle[name]
          if (next?.type !== 'chunk') continue
          for (const imported of next.imports) names.add(imported)
          for (const style of next.viteMetadata?.importedCss ?? []) styles.add(style)
        }
        return [
          ...Array.from(names, (name) => `<link rel="modulepreload" crossorigin href="${root}${name}">`),
          ...Array.from(styles, (name) => `<link rel="stylesheet" crossorigin href="${root}${name}">`),
        ]
          .filter((link) => !String(page.source).includes(link.replace(root, './')))
          .join('\n    ')
      }
      const file = (name: string): string => join(import.meta.dirname, '..', name)
      const pages = [
        ...courseModules.map(({ id, title, question }) => ({
          id,
          title: `${title}: ${question}`,
          first: [file('ModulePage.vue'), `\0virtual:deck/${id}`],
        })),
        { id: 'search', title: strings.search.title, first: [file('SearchPage.vue')] },
        { id: 'progress', title: strings.record.title, first: [file('ProgressPage.vue')] },
      ]
      // At the end: the styles of a page come after those of all pages.
      const withFirst = (source: string, links: string): string =>
        source.replace('</head>', () => `  ${links}\n  </head>`)
      for (const { id, title, first } of pages) {
        const source = String(page.source)
          .replaceAll('"./', '"../')
          .replace(/<title>.*<\/title>/, () => `<title>${escapeMarkup(title)}</title>`)
        this.emitFile({
          type: 'asset',
          fileName: `${id}/index.html`,
          source: withFirst(source, preloads(first, '../')),
        })
      }
      page.source = withFirst(String(page.source), preloads([file('CoursePage.vue')], './'))
    },
  }
}
