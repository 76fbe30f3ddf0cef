/** The class page's table of each assignment's files, and the term's. */
import { posix } from 'node:path'
import { html, type Markup } from '../../../shared/html.ts'
import type { TermResults } from '../term/term-results.ts'
import { tablePanel, tableRow } from './html-page.ts'
import type { UploadList } from './upload-list.ts'

export function filesSection(term: TermResults, written: readonly string[], { all, blocked }: UploadList): Markup {
  const byDirectory = Map.groupBy(written, (path) => posix.dirname(path))
  const directories = [...term.assignments.map(({ name }) => name), '.'].filter((name) => byDirectory.has(name))
  const cells = directories.map((directory) => {
    const paths = byDirectory.get(directory)!
    const own = paths.filter((path) => /^(?:gradebook\.csv|answers\.html)$/.test(posix.basename(path)))
    const uploads = all.filter(({ path }) => paths.includes(path))
    const links = uploads.map(({ path, destination }) => html`${link(path)}<small>${destination}</small>`)
    const name = directory === '.' ? 'Term grade' : directory
    const toUpload = links.length === 0 ? '–' : html`<td>${links}</td>`
    return tableRow([name, html`<td>${own.map(link)}</td>`, ...(all.length === 0 ? [] : [toUpload])])
  })
  return html`<h2 id="files">Files</h2>
    ${tablePanel(['assignment', 'for you', ...(all.length === 0 ? [] : ['to upload'])], cells, 'grades uploads')}
    ${blocked.map((text) => html`<p>${text}</p>`)}`
}

function link(path: string): Markup {
  const name = posix.basename(path)
  const href = path.split('/').map(encodeURIComponent).join('/')
  return html`<div><a href="${href}">${name === 'answers.html' ? 'Answers and keys' : name}</a></div>`
}
