import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'

export function sessionCommand(context: Context): Command {
  const session = new Command('session')
    .summary("Report on a workshop's votes, questions, and scores")
    .description('Review a workshop session that you presented with "npx peerlab start --share".')
    .usage('<command> [options]')
  session
    .command('report')
    .summary('Write a report on a session')
    .description(
      `Write an HTML report on a session's votes, questions, and lab progress, plus a CSV file of the votes. If participants
      submitted labs, also print their scores, and save those and their code for "peerlab class grade".`,
    )
    .usage('[date] [options]')
    .argument('[date]', 'The date when the session started, such as 2026-12-21 (default: the most recent session)')
    .option('--no-names', "Omit participants' names, scores, and code")
    .option('--out <dir>', 'Where to write the report', '.')
    .details({
      examples: { 'Report on the last session without names': 'npx peerlab session report --no-names --out reports' },
    })
    .action(async (date: string | undefined, options: { readonly names: boolean; readonly out: string }) => {
      const { reportSession } = await import('../present/room/report-room.ts')
      await reportSession(context, { ...options, date })
    })
  return session
}
