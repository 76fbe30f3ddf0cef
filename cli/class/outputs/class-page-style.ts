import { pageStyle } from '../../shared/page-style.ts'

/** On a phone, each grade stays beside its name, and the histogram has half as many labels at a readable size. */
export const classPageStyle = `${pageStyle}
.answer { padding-left: 14px; white-space: nowrap; }
.uploads td { white-space: normal; }
.history td:first-child { white-space: normal; }
.message { overflow-wrap: anywhere; }
.message + .message { margin-top: 10px; padding-top: 10px; border-top: 1px solid var(--line); }
.message ul, .message p { margin: 6px 0 0; }
.message code { display: block; margin-top: 6px; padding: 6px 10px; border-radius: 6px; background: var(--paper); white-space: pre-wrap; }
@media screen and (max-width: 720px) {
  .wide table.grades { min-width: 0; font-size: 14px; }
  .grades td:first-child { min-width: 110px; white-space: normal; }
  .kinds .meter, .answers tr:first-child, .uploads tr:first-child { display: none; }
  .kinds td:first-child { min-width: 0; }
  .kinds .soft { display: block; }
  .answers tr, .uploads tr { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); border-top: 1px solid var(--line); }
  .answers tr:nth-child(2), .uploads tr:nth-child(2) { border-top: 0; }
  .answers td, .uploads td { padding: 6px 0; border: 0; white-space: normal; }
  .answers td:first-child { grid-column: span 2; }
  .answers td:empty { display: none; }
  .answers td[data-label]::before { color: var(--soft); content: attr(data-label) ' '; }
  .answers td[data-label] { text-align: left; }
  .history td:nth-child(3) { grid-column: 1 / 4; }
  .uploads td:first-child { grid-row: span 2; }
  .uploads td + td { grid-column: 2 / 4; }
  .histogram { margin: 8px 0; overflow: visible; }
  .histogram text { font-size: 32px; }
  .histogram text.soft { translate: 0 8px; }
  .histogram text:nth-child(even of .soft) { display: none; }
}
`
