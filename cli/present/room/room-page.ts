import { html, type Markup } from '../../../shared/html.ts'
import { pageStyle } from '../../shared/page-style.ts'
import { formatCount } from '../../shared/format.ts'
import { tally } from './tally.ts'
import type { RoomRecord, Vote } from './read-room.ts'

/** A room on one page, which needs nothing else: no scripts, no requests. */
export function roomPage(room: RoomRecord): string {
  const head = html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'" />
        <title>Workshop, ${dayOf(room.began)}</title>
        <style>`
  const body = html`</style></head><body><main>
    <h1>Workshop, ${dayOf(room.began)}</h1>
    <p class="soft">${timeOf(room.began)} to ${timeOf(room.ended)}</p>
    ${room.notes.map((note) => html`<p>${note}</p>`)}
    <div class="figures">
      ${[
        figure(room.phones, 'phones'),
        figure(room.votes.length, 'votes'),
        figure(room.questions.length, 'questions'),
        figure(room.slides.length, 'slides shown'),
      ]}
    </div>
    <h2>Votes</h2>
    ${room.votes.length === 0 ? html`<p>Nobody voted.</p>` : room.votes.map(voteSection)}
    <h2>Questions</h2>
    ${
      room.questions.length === 0
        ? html`<p>Nobody asked anything.</p>`
        : html`<div class="panel wide">
            <table>
              <tr>
                <th class="number">wanted by</th>
                <th>question</th>
                <th>answer</th>
              </tr>
              ${room.questions.map(
                ({ wanted, text, answer }) =>
                  html`<tr>
                    <td class="number">${wanted}</td>
                    <td>${text}</td>
                    <td>${answer}</td>
                  </tr>`,
              )}
            </table>
          </div>`
    }
    ${room.labs.length === 0 ? null : labSection(room)}
    </main></body></html>`
  return head.text + pageStyle + body.text
}

const figure = (value: number, name: string): Markup => html`<div class="panel"><b>${value}</b>${name}</div>`

function voteSection(vote: Vote): Markup {
  const rows = tally(vote)
  const most = Math.max(1, ...rows.map(({ votes }) => votes))
  return html`<h3>${vote.title || vote.text}</h3>
    ${vote.title === '' ? null : html`<p>${vote.text}</p>`}
    <div class="panel wide">
      <table>
        ${rows.map(
          ({ answer, votes, isRight }) =>
            html`<tr>
              <td class="bar">
                <span class="meter"><i style="width:${Math.round((100 * votes) / most)}%"></i></span> ${votes}
              </td>
              <td>${answer}${isRight ? html` <b>✓ right</b>` : null}</td>
            </tr>`,
        )}
      </table>
    </div>`
}

function labSection({ labs }: RoomRecord): Markup {
  return html`<h2>Labs</h2>
    <div class="panel wide">
      <table>
        <tr>
          <th>lab</th>
          <th>computers</th>
          <th>tasks that pass on each</th>
        </tr>
        ${labs.map(
          ({ lab, passed }) =>
            html`<tr>
              <td>${lab}</td>
              <td>${formatCount(passed.length, 'computers')}</td>
              <td>${passed.join(', ')}</td>
            </tr>`,
        )}
      </table>
    </div>`
}

const dayOf = (date: Date): string => date.toLocaleDateString('en-CA')
const timeOf = (date: Date): string => date.toTimeString().slice(0, 5)
