import type { Action, TraceRow } from '../../../../course/labs/exam/question.ts'
import { html, type Markup } from '../../../../shared/html.ts'

/** Draws one node's lifeline, with the events arriving from the left. */
export function eventDiagram(trace: readonly TraceRow[]): Markup {
  const rows = trace.map(
    (row, i) =>
      html`${eventCells(row, i)}
        <div></div>`,
  )
  return html`<div class="trace"><b class="node">node</b>${rows}</div>`
}

/** Also draws the node's actions, on the right. */
export function traceDiagram(trace: readonly TraceRow[]): Markup {
  const rows = trace.map(
    (row, i) =>
      html`${eventCells(row, i)}
        <div class="reaction">${row.actions.map(drawAction)}</div>`,
  )
  return html`<div class="trace full"><b class="node">node</b>${rows}</div>`
}

function eventCells({ event, from }: TraceRow, index: number): Markup {
  return html`<div class="step">${index + 1}</div>
    <div class="peer">${from}</div>
    <div class="event"><p class="${from === undefined ? 'local' : 'arrow'}">${event}</p></div>`
}

function drawAction({ text, to }: Action): Markup {
  if (to === undefined) return html`<p class="local">${text}</p>`
  return html`<div class="send">
    <p class="arrow">${text}</p>
    <span class="peer">${to}</span>
  </div>`
}
