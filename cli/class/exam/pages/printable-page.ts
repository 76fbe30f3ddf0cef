import { html, type Markup } from '../../../../shared/html.ts'
import { safeLine } from '../../../../shared/safe-text.ts'
import { displayName } from '../../roster/student.ts'
import type { Sheet } from '../sheet.ts'
import { htmlPage } from '../../outputs/html-page.ts'

/** The layout fits both A4 and US Letter paper, and doesn't depend on color or on printed backgrounds. */
const style = `
@page { margin: 11mm 13mm; }
* { box-sizing: border-box; }
body { margin: 0; background: #fff; color: #111; font: 9.5pt/1.3 'Atkinson Hyperlegible Next', Arial, sans-serif; }
.sheet { width: 100%; max-width: 190mm; margin: 0 auto; table-layout: fixed; border-spacing: 0; overflow-wrap: anywhere; }
.sheet + .sheet { break-before: page; }
@media screen { .sheet { padding: 24px 12px; } .sheet + .sheet { border-top: 1px dashed #555; } }
td, th { padding: 0; text-align: left; vertical-align: top; }
.running { display: flex; justify-content: space-between; gap: 12pt; margin-bottom: 6pt; border-bottom: 0.5pt solid; font-size: 8pt; }
h1 { margin: 0; font-size: 15pt; }
h2 { margin: 10pt 0 2pt; font-size: 11.5pt; break-after: avoid; }
h3 { margin: 0; font-size: 10pt; }
p { margin: 2pt 0; }
h2 + p { break-after: avoid; }
.note { color: #333; font-size: 8.5pt; }
code { font: 7.5pt/1.25 'Atkinson Hyperlegible Mono', Consolas, 'Liberation Mono', monospace; font-variant-ligatures: none; }
.boxes { display: flex; flex-wrap: wrap; gap: 5pt; margin: 6pt 0; }
.boxes div { width: 22mm; height: 13mm; padding: 1pt 3pt; border: 1pt solid; border-radius: 3pt; font-size: 8pt; }
.boxes strong { display: block; font-size: 15pt; line-height: 1.1; text-align: center; }
.question { margin-top: 7pt; padding-top: 5pt; border-top: 0.5pt solid #999; break-inside: avoid; }
.beside { display: flex; flex-wrap: wrap; gap: 4pt 14pt; align-items: flex-start; }
.beside > * { flex: 1 1 70mm; }
.beside > .trace { flex: 0 1 82mm; }
.trace { display: grid; grid-template-columns: 12pt max-content minmax(0, 1fr) 16pt; font-size: 8.5pt; line-height: 1.2; }
.trace.full { grid-template-columns: 12pt max-content minmax(0, 1fr) minmax(0, 1fr); max-width: 165mm; }
.trace > div { padding-top: 3pt; }
.trace .node { grid-column: 4; justify-self: start; padding: 0 4pt; border: 1pt solid; border-radius: 6pt; white-space: nowrap; translate: -50%; }
.step { color: #555; }
.peer { padding-inline: 3pt; font-weight: 700; }
.event { border-right: 1.5pt solid; }
.event p, .reaction p { margin: 0; padding: 0 8pt 0 4pt; }
.local { font-style: italic; }
.arrow { position: relative; border-bottom: 0.75pt solid; }
.arrow::after { position: absolute; right: 0; bottom: -3pt; border: solid transparent; border-width: 2.6pt 0 2.6pt 6pt; border-left-color: #111; content: ''; }
.send { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 1fr); align-items: end; margin-bottom: 1pt; }
.options { margin-top: 4pt; border-collapse: collapse; font-size: 8.5pt; overflow-wrap: break-word; }
.options td, .options th { padding: 1.5pt 7pt 1.5pt 0; vertical-align: baseline; }
.options th { white-space: nowrap; }
.options th:first-child { width: 14pt; }
.options tr + tr { border-top: 0.5pt solid #ccc; }
.beside .options { margin-right: 1pt; border: 0.5pt solid #777; }
.beside .options th:first-child { padding-left: 5pt; }
.options p { margin: 0; }
.listings { break-before: page; }
.line { display: grid; grid-template-columns: 26pt 20pt minmax(0, 1fr); break-inside: avoid; }
.line code:nth-child(2) { padding-right: 4pt; border-right: 0.5pt solid #999; color: #555; text-align: right; }
.line code:last-child { padding-left: 9ch; text-indent: -8ch; white-space: pre-wrap; tab-size: 2; }
.line.after-gap code { padding-top: 3.5pt; }
.line.marked code { font-weight: 700; }
`

export function printablePage(title: string, sections: readonly Markup[]): string {
  return htmlPage(title, style, html`${sections}`)
}

/** Browsers repeat a table's header on every printed page, so each page names its student. */
export function studentSection(title: string, { student, code }: Sheet, content: Markup): Markup {
  const name = safeLine(displayName(student), 100)
  return html`<table class="sheet" role="presentation">
    <thead>
      <tr>
        <td>
          <div class="running"><span>${name}</span><span>Sheet ${code}</span></div>
        </td>
      </tr>
    </thead>
    <tbody>
      <tr>
        <td>
          <h1>${title}: ${name}</h1>
          ${content}
        </td>
      </tr>
    </tbody>
  </table>`
}
