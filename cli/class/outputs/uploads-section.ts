/** The class page's table of each assignment's files, and the term's. */
import { posix } from 'node:path'
import { html, type Markup } from '../../../shared/html.ts'
import { formatNames } from '../../shared/format-names.ts'
import type { StoredTerm } from '../term/assignment.ts'
import type { FinalGrades } from '../term/final-grades.ts'
import { gradeTermAsOne } from '../term/scored-grades.ts'
import { findLabRoute, findReturnRoute, type ReturnRoute } from './return-paths.ts'
import { tablePanel } from './html-page.ts'

export interface Upload {
  readonly title: string
  /** The paths of its files, without the single reports. */
  readonly files: readonly string[]
  /** Absent if the assignment has no reports yet. */
  readonly route?: ReturnRoute
}

export function listUploads({ settings }: StoredTerm, final: FinalGrades, paths: readonly string[]): Upload[] {
  const { term, assignments, scored } = final
  const byDirectory = Map.groupBy(paths, (path) => posix.dirname(path))
  const uploads = term.assignments.map(({ name }): Upload => {
    const own = scored.find(({ assignment }) => assignment.name === name)
    const lab = assignments.find(({ assignment }) => assignment.name === name)
    const route = lab
      ? findLabRoute(lab, assignments)
      : own && findReturnRoute(own.assignment.sheet, own.grades, assignments, name)
    return { title: name, files: byDirectory.get(name) ?? [], ...(route && { route }) }
  })
  const route = findReturnRoute(settings.sheet, gradeTermAsOne(term), assignments, 'term')
  return [...uploads, { title: 'Term grade', files: byDirectory.get('.') ?? [], route }].filter(
    ({ files }) => files.length > 0,
  )
}

export function uploadsSection(uploads: readonly Upload[]): Markup | null {
  if (uploads.length === 0) return null
  const rows = uploads.map(({ title, files, route }) => {
    const links = (pattern: RegExp): Markup[] => files.filter((path) => pattern.test(posix.basename(path))).map(link)
    const imports = links(/^(?:gradebook|letters)-/)
    return html`<tr>
      <td>${title}</td>
      <td>${links(/^(?:gradebook\.csv|answers\.html)$/)}</td>
      <td>${imports.length === 0 ? '–' : imports}</td>
      <td>${links(/\.zip$/)} ${route && describeRoute(route)}</td>
    </tr>`
  })
  return html`<h2 id="files">Files</h2>
    ${tablePanel(['assignment', 'for you', 'to import', 'for students'], rows, 'grades uploads')}`
}

function link(path: string): Markup {
  const name = posix.basename(path)
  const href = path.split('/').map(encodeURIComponent).join('/')
  return html`<div><a href="${href}">${name === 'answers.html' ? 'Answers and keys' : name}</a></div>`
}

function describeRoute({ via, unreachable }: ReturnRoute): Markup | null {
  if (via === undefined) {
    if (unreachable.length === 0) return null
    return html`<small>It can’t reach ${formatNames(unreachable)}, who share a submission. Send each their own.</small>`
  }
  const gap =
    unreachable.length === 0 ? '' : ` It can’t reach ${formatNames(unreachable)}, who submitted nothing there.`
  return html`<small>Upload it as feedback for ${via}.${gap}</small>`
}
