import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import { interruptedHelp } from './common.ts'

export function sessionCommand(context: Context): Command {
  const session = new Command('session')
    .summary("Report on a workshop's votes, questions, and scores")
    .description('Review a workshop session that you presented with "npx peerlab start --share".')
    .usage('<command> [options]')
  session
    .command('report')
    .summary('Grade a workshop, and report on its sessions')
    .description(
      `Grade the labs that participants submitted, as a class with a table of scores, a report for each person, and a
      similarity check. Also write an HTML report on the votes, questions, and lab progress, plus a CSV file of the votes.`,
    )
    .usage('[dates...] [options]')
    .argument(
      '[dates...]',
      `When the workshop started, in your time zone, such as 2026-12-21 or 2026-12-21T14 (default: the most recent one).
      With several dates, those workshops are graded as one.`,
    )
    .option(
      '--key <file>',
      'Also run hidden tests generated from this secret key. Later runs reuse it, until you pass "none".',
    )
    .option('--no-names', "Omit participants' names, scores, and code")
    .option('--out <dir>', 'Where to write the report', '.')
    .details({
      notes: [
        `A workshop includes every restart, even with another deck or port, until you use --new-session or are idle for
        12 hours. Running this again keeps your late files, manual grades, and edits to the roster.`,
      ],
      lists: {
        'Exit codes': {
          0: 'The report is complete',
          1: 'Peerlab has a question about a participant or a grade',
          2: 'Invalid usage',
          3: "Some submissions couldn't be graded on this machine",
          130: interruptedHelp,
        },
      },
      examples: {
        'Grade the two days of a workshop together': 'npx peerlab session report 2026-12-21 2026-12-22',
        'Report on the last session without names': 'npx peerlab session report --no-names --out reports',
      },
    })
    .action(
      async (dates: string[], options: { readonly names: boolean; readonly out: string; readonly key?: string }) => {
        const { reportSession } = await import('../present/room/report-room.ts')
        await reportSession(context, { ...options, dates })
      },
    )
  return session
}
