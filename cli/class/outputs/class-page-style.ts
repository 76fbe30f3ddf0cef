import { pageStyle } from '../../shared/page-style.ts'

/** On a phone, each grade stays beside its name, and the histogram has half as many labels at a readable size. */
export const classPageStyle = `${pageStyle}
@media screen and (max-width: 720px) {
  .wide table.grades { min-width: 0; font-size: 14px; }
  .grades td:first-child { min-width: 110px; white-space: normal; }
  .histogram { margin: 8px 0; overflow: visible; }
  .histogram text { font-size: 32px; }
  .histogram text.soft { translate: 0 8px; }
  .histogram text:nth-child(even of .soft) { display: none; }
}
`
