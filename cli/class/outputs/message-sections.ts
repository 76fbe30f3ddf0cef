/** The class page's questions and notes. */
import { html, type Markup } from '../../../shared/html.ts'
import type { Entry } from '../messages/describe.ts'
import { bulletList } from './html-page.ts'

export function questionsSection(entries: readonly Entry[]): Markup | null {
  const questions = entries.filter(({ isQuestion }) => isQuestion)
  if (questions.length === 0) return null
  return html`<h2 id="questions">Questions (${questions.length})</h2>
    <p class="soft">Until you answer, the grades in doubt are withheld. Run the commands in Peerlab’s directory.</p>
    <div class="panel">${questions.map(renderEntry)}</div>`
}

export function notesSection(entries: readonly Entry[]): Markup | null {
  const notes = entries.filter(({ isQuestion }) => !isQuestion)
  if (notes.length === 0) return null
  return html`<h2 id="notes">Notes</h2>
    <div class="panel">${notes.map(renderEntry)}</div>`
}

function renderEntry({ heading, isQuestion, items, answers }: Entry): Markup {
  const code = (command: string | undefined): Markup | null => (command ? html`<code>${command}</code>` : null)
  const list = items.map(({ lines, command }) => html`${lines.map((line) => html`<div>${line}</div>`)}${code(command)}`)
  return html`<div class="message">
    <div class="${isQuestion ? 'warn' : ''}">${heading}</div>
    ${bulletList(list)} ${answers.map(({ text, command }) => html`<p>${text}${code(command)}</p>`)}
  </div>`
}
