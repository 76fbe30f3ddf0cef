import { readFileSync, statSync } from 'node:fs'
import { join, posix, relative } from 'node:path'
import { filesUnder } from '../../../shared/list-files.ts'
import { escapeHtml, highlight, renderMarkdown, type Rendered } from './markdown.ts'

/** Renders a link's target, which can be a Markdown page, a source file, or a directory. */
export async function renderFile(root: string, file: string): Promise<Rendered> {
  const path = join(root, file)
  if (statSync(path).isDirectory()) return titled(file, listing(path))
  const text = readFileSync(path, 'utf8').replace(/^\uFEFF/, '')
  const name = posix.basename(file)
  // A deck is written in Slidev's Markdown dialect, so its source is more useful than a rendered page.
  if (name.endsWith('.md') && name !== 'slides.md') return await renderMarkdown(text)
  const url = `data:application/octet-stream;base64,${Buffer.from(text).toString('base64')}`
  const download = `<p><a class="button" href="${url}" download="${escapeHtml(name)}">Download</a></p>`
  return titled(file, download + (await highlight(text, name.split('.').at(-1)!.toLowerCase())))
}

function listing(dir: string): string {
  const items = filesUnder(dir)
    .map((path) => relative(dir, path).replaceAll('\\', '/'))
    .filter((path) => !/(?:^|\/)(?:\.|node_modules\/)/.test(path))
    .sort()
    .map((path) => {
      const href = encodeURI(`${dir.split(/[\\/]/).at(-1)}/${path}`)
      return `<li><a href="${escapeHtml(href)}">${escapeHtml(path)}</a></li>`
    })
  return `<ul>${items.join('')}</ul>`
}

function titled(file: string, body: string): Rendered {
  return {
    html: `<h1 class="file-name">${escapeHtml(file)}</h1>${body}`,
    sections: [{ level: 1, anchor: '', heading: file, text: '' }],
    summary: '',
  }
}
