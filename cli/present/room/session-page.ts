import { isolate } from '../../../shared/text-direction.ts'
import { html, type Markup } from '../../../shared/html.ts'
import { histogram, numberText } from '../../../shared/histogram.ts'
import { toLocalDate } from '../../../shared/local-time.ts'
import { pageStyle } from '../../shared/page-style.ts'
import { formatCount } from '../../shared/format.ts'
import { finaleSection } from './finale-section.ts'
import { stuckSection } from './stuck-section.ts'
import { tally } from './tally.ts'
import type { SessionArena, SessionRecord, Vote } from './read-session.ts'

const reportStyle = `
.logo { max-width: 260px; height: 72px; padding: 8px; border-radius: 8px; background: #fbfaf7; object-fit: contain; }
.votes td.bar { width: 45%; }
.votes .meter { width: calc(100% - 7em); height: 18px; margin-right: 8px; border: 0; vertical-align: middle; }
.votes .meter i { border-radius: 0 4px 4px 0; }
.votes td { overflow-wrap: anywhere; }
`

/** Renders a session as a self-contained HTML page, with no scripts or external resources. */
export function sessionPage(session: SessionRecord): string {
  const { title = 'Workshop', name, logo } = session.branding ?? {}
  // Nothing links a phone to a lab's computer, so this is a lower bound.
  const people = Math.max(session.phones, ...session.labs.map(({ passed }) => passed.length))
  const head = html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'" />
        <title>${title}, ${toLocalDate(session.began)}</title>
        <style>`
  const body = html`</style></head><body><main>
    ${logo === undefined ? null : html`<img class="logo" src="${logo}" alt="The organizer's logo" />`}
    <h1>${isolate(title)}, ${toLocalDate(session.began)}</h1>
    ${name === undefined ? null : html`<p>${isolate(name)}</p>`}
    <p class="soft">${timeOf(session.began)} to ${timeOf(session.ended)}</p>
    ${session.notes.map((note) => html`<p>${note}</p>`)}
    <div class="figures">
      ${[
        statTile(people, people === 1 ? 'participant' : 'participants'),
        statTile(session.votes.length, session.votes.length === 1 ? 'poll' : 'polls'),
        statTile(session.questions.length, session.questions.length === 1 ? 'question' : 'questions'),
        statTile(session.slides.length, session.slides.length === 1 ? 'slide shown' : 'slides shown'),
      ]}
    </div>
    <h2>Polls</h2>
    ${session.votes.length === 0 ? html`<p>No votes were cast.</p>` : session.votes.map(voteSection)}
    <h2>Questions</h2>
    ${
      session.questions.length === 0
        ? html`<p>No questions were asked.</p>`
        : html`<div class="panel wide">
            <table>
              <tr>
                <th class="number">upvotes</th>
                <th>question</th>
                <th>status</th>
                <th>answer</th>
              </tr>
              ${session.questions.map(
                ({ wanted, text, answer, isAnswered }) =>
                  html`<tr>
                    <td class="number">${wanted}</td>
                    <td dir="auto">${text}</td>
                    <td>${isAnswered ? '✓ answered' : html`<b>open</b>`}</td>
                    <td dir="auto">${answer}</td>
                  </tr>`,
              )}
            </table>
          </div>`
    }
    ${session.labs.length === 0 ? null : labSection(session)}
    ${session.labs.filter(({ stuck }) => stuck.length > 0).map(({ lab, stuck }) => stuckSection(lab, stuck))}
    ${session.arenas.map(arenaSection)}
    ${session.finale.length === 0 ? null : finaleSection(session.finale)}
    </main></body></html>`
  return head.text + pageStyle + reportStyle + body.text
}

const statTile = (value: number, name: string): Markup => html`<div class="panel"><b>${value}</b>${name}</div>`

function voteSection(vote: Vote): Markup {
  const rows = tally(vote)
  const maxVotes = Math.max(1, ...rows.map(({ votes }) => votes))
  const total = rows.reduce((sum, { votes }) => sum + votes, 0)
  const rightLabel = vote.kind === 'number' ? '✓ result' : '✓ correct'
  return html`<h3>${isolate(vote.title || vote.text)}</h3>
    ${vote.title === '' || vote.text === '' ? null : html`<p>${isolate(vote.text)}</p>`}
    <p class="soft">${formatCount(total, 'votes')}. ${describeNumbers(vote)}</p>
    <div class="panel wide">
      <table class="votes">
        ${rows.map(({ answer, votes, hands, isRight }) => {
          const handsNote =
            hands === 0 ? null : html` <span class="soft">(${formatCount(hands, 'raised hands')})</span>`
          return html`<tr>
            <td class="bar">
              <span class="meter"><i style="width:${Math.round((100 * votes) / maxVotes)}%"></i></span>
              ${votes} <span class="soft">(${Math.round((100 * votes) / Math.max(1, total))}%)</span>
            </td>
            <td>${isolate(answer)}${isRight ? html` <b>${rightLabel}</b>` : null}${handsNote}</td>
          </tr>`
        })}
      </table>
    </div>`
}

function describeNumbers(vote: Vote): string {
  if (vote.kind !== 'number') return ''
  const { answers, result, unit } = vote
  const { median = 0 } = histogram(answers.map(({ answer }) => Number(answer)))
  const outcome = result === undefined ? '' : ` The result was ${numberText(result, unit)}.`
  return `The median was ${numberText(median, unit)}.${outcome}`
}

function arenaSection({ lab, submissions, standings }: SessionArena): Markup {
  const summary =
    standings === undefined
      ? 'No standings were saved.'
      : `Scores are averaged over ${formatCount(standings.seeds.length, 'runs')}.`
  return html`<h2>Arena: ${lab}</h2>
    <p class="soft">${formatCount(submissions, 'submissions')}. ${summary}</p>
    ${
      standings?.tables.map(
        ({ title, score: { label, unit, better }, digits = 1, rows }) =>
          html`<div class="panel wide">
            <table>
              <tr>
                <th>rank</th>
                <th>${title}</th>
                <th class="number">
                  ${label}${unit === '' ? '' : ` (${unit})`}, ${better === 'more' ? 'higher' : 'lower'} is better
                </th>
              </tr>
              ${rows.map(
                ({ places: [from, to], name, isSample, score }) =>
                  html`<tr>
                    <td>${from === to ? from : `${from}–${to}`}</td>
                    <td>${name || 'anonymous'}${isSample ? html` <span class="soft">(built-in bot)</span>` : null}</td>
                    <td class="number">${score?.toFixed(digits) ?? 'out'}</td>
                  </tr>`,
              )}
            </table>
          </div>`,
      ) ?? null
    }`
}

function labSection({ labs }: SessionRecord): Markup {
  return html`<h2>Labs</h2>
    <div class="panel wide">
      <table>
        <tr>
          <th>lab</th>
          <th>participants</th>
          <th>tasks passed by each</th>
        </tr>
        ${labs.map(
          ({ lab, passed }) =>
            html`<tr>
              <td>${lab}</td>
              <td>${formatCount(passed.length, 'participants')}</td>
              <td>${passed.join(', ')}</td>
            </tr>`,
        )}
      </table>
    </div>`
}

const timeOf = (date: Date): string => date.toTimeString().slice(0, 5)
