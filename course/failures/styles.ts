import { html } from '../../shared/html.ts'

/**
 * The content of a `<style>` element for failures. It uses the page's palette if there is one, and otherwise follows the
 * page's `color-scheme`. The `ff-` prefix keeps a failure figure's classes apart from the page's.
 */
// prettier-ignore
export const failureStyles = html`
.failure-text, .failure-figure {
  --ff-paper: var(--paper, light-dark(#fff, #0f141b));
  --ff-ink: var(--ink, light-dark(#14181f, #eef1f5));
  --ff-soft: var(--soft, light-dark(#5a6472, #a3adba));
  --ff-line: var(--hairline, light-dark(#d9d6cc, #2b3440));
  --ff-idle: var(--idle, #868fa0);
  --ff-right: var(--tone-good, light-dark(#0062b8, #5cb3ff));
  --ff-wrong: var(--tone-bad, light-dark(#c24a00, #ff9a52));
  --ff-special: var(--tone-special, light-dark(#a8317f, #ee8bcb));
  --ff-shade: color-mix(in srgb, var(--ff-line) 30%, transparent);
  --ff-tint: color-mix(in srgb, currentColor 10%, transparent);
  color: var(--ff-ink);
  font-size: 15px;
  line-height: 1.35;
  print-color-adjust: exact;
}
:is(.failure-text, .failure-figure) code {
  padding: 0;
  background: none;
  color: inherit;
  font-family: var(--font-mono, monospace);
  font-size: max(14px, 0.92em);
}
.failure-figure { width: 100%; margin: 0; break-inside: avoid; container-type: inline-size; }
.failure-figure figcaption { margin: 6px 0 12px; color: inherit; font-size: 17px; font-weight: 700; }
.failure-figure svg { display: block; overflow: visible; max-width: 100%; height: auto; fill: currentColor; }
.ff-narrow { display: none; }

/* Text */
.ff-soft { color: var(--ff-soft); }
.ff-right { color: var(--ff-right); }
.ff-wrong { color: var(--ff-wrong); font-weight: 700; }
.ff-special { color: var(--ff-special); }
.ff-bold { font-weight: 700; }
.ff-small { font-size: 14px; }
.ff-large { font-family: var(--font-heading, inherit); font-size: 20px; font-weight: 700; }
.failure-text p { margin: 6px 0; overflow-wrap: anywhere; white-space: pre-wrap; }
.ff-headline { font-size: 21px; }
.ff-long { font-size: 18px; }
.ff-clause { display: inline-block; }
.ff-earlier { padding-left: 10px; border-left: 3px solid var(--ff-special); }

/* Sequences */
.ff-node { font-size: 17px; font-weight: 700; }
.ff-skipped { font-size: 14px; font-style: italic; }
.ff-label { font-weight: 400; paint-order: stroke; stroke: var(--ff-paper); stroke-linejoin: round; stroke-width: 6; }
.ff-label.ff-special { font-weight: 600; }
.ff-band { fill: var(--ff-shade); }
.ff-lifeline { fill: none; stroke: var(--ff-line); stroke-linecap: round; stroke-width: 3.5; }
.ff-eraser { stroke: var(--ff-paper); stroke-width: 5; }
.ff-outage { stroke: var(--ff-idle); stroke-dasharray: 3 7; stroke-width: 2; }
.ff-wait { opacity: 0.35; stroke: currentColor; stroke-width: 8; }
.ff-ring, .ff-command-ring, .ff-clock { fill: var(--ff-paper); stroke: var(--ff-idle); stroke-width: 2; }
.ff-command-ring { stroke: var(--ff-special); }
.ff-clock { stroke: currentColor; }
.ff-past { fill: var(--ff-idle); stroke: var(--ff-idle); }
.ff-diamond { fill: var(--ff-wrong); }
.ff-change { fill: var(--ff-special); }
.ff-arrow { fill: none; stroke: currentColor; stroke-width: 2.2; }
.ff-arrow.ff-wrong { stroke-width: 4.5; }
.ff-head { fill: currentColor; stroke: none; }
.ff-hollow { fill: var(--ff-paper); stroke-dasharray: 5 4; stroke-width: 2; }

/* Levels */
.ff-area { fill: var(--ff-right); opacity: 0.13; }
.ff-curve { fill: none; stroke: var(--ff-right); stroke-linejoin: round; stroke-width: 2.5; }
.ff-axis { stroke: var(--ff-line); stroke-width: 2; }
.ff-threshold { stroke: var(--ff-idle); stroke-dasharray: 6 5; stroke-width: 1.5; }
.ff-pointer { stroke: var(--ff-wrong); stroke-width: 1.5; }
.ff-dot { stroke: var(--ff-paper); }

/* Slots and bytes */
.ff-rows { display: grid; align-items: center; gap: 16px 14px; grid-template-columns: auto minmax(0, 1fr); }
.ff-row-label { font-weight: 700; }
.ff-row-fault {
  position: relative;
  left: var(--at);
  width: fit-content;
  margin-top: -10px;
  grid-column: -2;
  translate: calc(-1 * var(--at));
}
/* The slots can wrap, so a badge ties the text to the wrong ones. */
.ff-row-fault::before, .ff-rows:not(.ff-unlabeled) .ff-box[data-emphasis='wrong']::before {
  display: inline-block;
  width: 18px;
  border-radius: 5px;
  background: var(--ff-wrong);
  color: var(--ff-paper);
  content: '×';
  font: 700 16px / 18px sans-serif;
  text-align: center;
}
.ff-row-fault::before { margin-right: 8px; vertical-align: 2px; }
.ff-box::before { position: absolute; top: -10px; right: -3px; }
.ff-slots {
  --column: clamp(var(--label-length) * 0.8ch + 14px, 100% / var(--columns) - 5px, 240px);
  display: grid;
  gap: 5px;
  grid-template-columns: repeat(auto-fill, min(100%, var(--column)));
}
.ff-unlabeled .ff-slots { --column: clamp(24px, 100% / var(--columns) - 6px, 40px); }
.ff-slots i { align-self: center; font-size: 14px; line-height: 1.1; }
.ff-box {
  position: relative;
  display: flex;
  box-sizing: border-box;
  flex-direction: column;
  justify-content: center;
  padding: 6px;
  border: 1.5px solid var(--ff-idle);
  border-radius: 8px;
  background: var(--ff-shade);
  font-size: 14px;
  text-align: center;
}
.ff-box b { font-size: 16px; }
.ff-slots .ff-box { min-height: var(--slot-height); padding: 4px; overflow-wrap: anywhere; }
.ff-roomy .ff-box { font-size: 16px; }
.ff-roomy .ff-box b { font-size: 20px; }
.ff-roomy .ff-slots { --slot-height: 76px; font-size: 19px; }
.ff-list .ff-slots { --column: 100%; }
.ff-list .ff-slots .ff-box { min-height: 0; flex-flow: row wrap; align-items: baseline; gap: 0 10px; }
.ff-unlabeled .ff-slots .ff-box {
  --ff-tint: currentColor;
  --ff-shade: var(--ff-idle);
  min-height: 0;
  border-radius: 5px;
  aspect-ratio: 1;
}
.ff-box[data-emphasis='subject'] { border: 2px solid; background: var(--ff-tint); color: var(--ff-right); }
.ff-box[data-emphasis='wrong'] { border: 3px solid; background: var(--ff-tint); color: var(--ff-wrong); }
.ff-box[data-emphasis='missing'] { border: 2px dashed; background: none; color: var(--ff-wrong); }
.ff-box[data-emphasis='empty'] { border-color: var(--ff-line); background: none; color: var(--ff-soft); }
.ff-bytes, .ff-labels-above { grid-template-columns: minmax(0, 1fr); }
:is(.ff-bytes, .ff-labels-above) .ff-row-label { margin-bottom: -12px; color: var(--ff-soft); }
.ff-fields { display: flex; min-width: fit-content; flex-wrap: wrap; gap: 2px; }
.ff-fields .ff-box { min-height: 72px; flex-basis: 0; border-radius: 4px; }
.ff-fields code { width: max-content; max-width: 24ch; align-self: center; }
.ff-fields span { white-space: nowrap; }

/* Rankings */
.ff-ranking { display: grid; gap: 2px 12px; grid-template-columns: auto auto minmax(40px, 1fr) auto; }
.ff-rank {
  display: grid;
  align-items: center;
  padding: 3px 10px;
  border-radius: 8px;
  font-size: 16px;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
}
.ff-rank.ff-wrong { background: var(--ff-tint); }
.ff-number { text-align: right; }
.ff-bar { min-width: 3px; height: 22px; border-radius: 3px; background: currentColor; }
.ff-ink > .ff-bar { background: var(--ff-right); }
.ff-soft > .ff-bar { opacity: 0.4; }
.ff-cutoff { display: flex; align-items: center; gap: 8px; grid-column: 1 / -1; }
.ff-cutoff::before { flex: 1; border-top: 2px dashed var(--ff-idle); content: ''; }

/* Measurements */
.ff-limit, .ff-value {
  width: max-content;
  margin: 6px 0 6px var(--at);
  font-size: 18px;
  font-weight: 700;
  translate: calc(-1 * var(--at));
}
.ff-limit { --at: var(--limit); }
.ff-value { --at: var(--value); }
.ff-value b { font-size: 32px; }
.ff-plot { position: relative; padding: 14px 0; border-left: 2px solid var(--ff-idle); color: var(--ff-right); }
.ff-plot div { width: max(3px, var(--value)); height: 40px; background: var(--ff-wrong); }
.ff-plot::after { position: absolute; border: 0 dashed var(--ff-ink); background: var(--ff-tint); content: ''; }
.ff-max::before { position: absolute; width: var(--limit); height: 40px; background: var(--ff-idle); content: ''; }
.ff-max::after { border-right-width: 2px; inset: 0 calc(100% - var(--limit)) 0 0; }
.ff-min::after { border-left-width: 2px; inset: 0 0 0 var(--limit); }

/* Values */
.ff-comparison {
  display: grid;
  clear: both;
  padding: 8px 14px;
  border-radius: 10px;
  margin-top: 8px;
  background: var(--ff-shade);
  gap: 4px;
  overflow-wrap: anywhere;
}
.failure-text .ff-comparison { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 28px; }
.failure-figure .ff-comparison { padding-block: 10px; font-size: 16px; gap: 10px; }
.ff-comparison dl {
  display: grid;
  align-items: baseline;
  margin: 0;
  column-gap: 14px;
  grid-template-columns: max-content minmax(0, 1fr);
  row-gap: inherit;
}
.ff-comparison dt { color: var(--ff-soft); }
.ff-comparison dd { margin: 0; }
.ff-comparison dd code { white-space: pre-wrap; }
.ff-comparison mark { border-radius: 3px; background: var(--ff-tint); font-weight: 700; }
.ff-comparison .ff-clause { margin-left: 2ch; }
.ff-failed-call { display: flex; gap: 8px; }
.ff-passed-call {
  overflow: hidden;
  padding: 2px 14px;
  color: var(--ff-soft);
  text-overflow: ellipsis;
  white-space: nowrap;
}
.ff-calls { width: 100%; margin-top: 10px; border-collapse: collapse; }
.ff-calls :is(th, td) { padding: 8px; text-align: left; }
.ff-calls td:nth-child(2), .ff-calls tr:not(.ff-failed) td { overflow-wrap: anywhere; }
.ff-calls tbody tr { border-top: 1px solid var(--ff-line); }
.ff-calls tr:not(.ff-failed) code {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
.ff-failed { background: var(--ff-shade); font-weight: 700; }
.ff-bit { font-family: var(--font-mono, monospace); font-size: 21px; }
.ff-outline { fill: none; stroke: currentColor; stroke-width: 1.5; }

@container (min-width: 481px) {
  .ff-fitted .ff-slots { grid-template-columns: var(--fitted-columns); }
}
@container (max-width: 480px) {
  .ff-wide { display: none; }
  .ff-narrow { display: block; }
  .ff-rows { grid-template-columns: minmax(0, 1fr); }
  .ff-row-label { margin-bottom: -12px; }
}
`
