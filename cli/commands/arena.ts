import { Command } from 'commander'
import type { ArenaRequest } from '../arena/run-arena.ts'
import type { Context } from '../context.ts'

export function arenaCommand(context: Context): Command {
  return new Command('arena')
    .description('let the lab files of different people play in one network')
    .argument('[lab]', 'the lab whose files play, such as 10-swarm')
    .argument('[files...]', 'files, or a directory or ZIP file of submissions, as for "class grade"; default: your own')
    .option('--seeds <seeds>', 'how many networks are played: 1..50 or 1,5,9', '1..20')
    .option('--samples', 'sample players of the kit join; default: where fewer than six files play')
    .option('--no-samples', 'no sample players')
    .option('--only-samples', 'the sample players alone')
    .option('--page <file>', 'where the page with the runs goes; default: .peerlab/arena in your folder')
    .option('--open', 'show the page in the browser')
    .option('--json', 'print an object for programs; docs/arena.md describes it')
    .addHelpText(
      'after',
      `
Each file runs in a sandbox of its own. One that loops, floods or crashes loses its own points, and the others play on.
The same files and seeds give the same table on every machine.

${context.out.bold('Examples:')}
  npx peerlab arena 10-swarm                       your own file against the samples
  npx peerlab arena 10-swarm ann.ts ben.ts cem.ts
  npx peerlab arena 10-swarm submissions --seeds 1..50 --open`,
    )
    .action(async (lab: string | undefined, files: readonly string[], options: Omit<ArenaRequest, 'lab' | 'files'>) => {
      const { runArena } = await import('../arena/run-arena.ts')
      await runArena(context, { ...options, lab, files })
    })
}
