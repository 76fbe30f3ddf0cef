import { html, type Markup } from '../../../shared/html.ts'
import { oralExamPaths, studentPagePath } from './exam-paths.ts'

/** Renders the class summary's links to the exams. The answers get their own list, so they aren't opened by accident. */
export function examsSection(studentIds: readonly string[]): Markup | null {
  if (studentIds.length === 0) return null
  const links = (kind: keyof typeof oralExamPaths, title: string): Markup =>
    html`<div class="panel">
      <p><b>${title}:</b> <a href="${oralExamPaths[kind]}">all ${kind}, ready to print</a></p>
      <details>
        <summary>By student</summary>
        ${studentIds.map((id) => html`<a href="${studentPagePath(oralExamPaths[kind], id)}">${id}</a> `)}
      </details>
    </div>`
  return html`<h2 id="exams">Oral exams</h2>
    ${links('sheets', 'For the students')} ${links('keys', 'For the examiner only')}`
}
