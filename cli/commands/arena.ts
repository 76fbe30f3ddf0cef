import type { ArenaRequest } from '../simulate/arena/run-arena.ts'
import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'

export function arenaCommand(context: Context): Command {
  return new Command('arena')
    .summary('Run lab submissions against each other')
    .description(`Run several people's code for a lab in the same simulated networks, and rank the results. The same files and
      seeds produce the same ranking on every machine.`)
    .usage('<lab> [files...] [options]')
    .argument('[lab]')
    .argument('[files...]')
    .optionsGroup('Game')
    .option('--seeds <seeds>', 'The seeds to play, one network each, such as 1..50 or 1,5,9', '1..20')
    .option('--bots', 'Add the built-in bots (default: only if there are fewer than six submissions)')
    .option('--no-bots', "Don't add the built-in bots")
    .option('--only-bots', 'Run only the built-in bots')
    .optionsGroup('Output')
    .option('--out <file>', 'Where to write the HTML page of the runs (default: .peerlab/arena/<lab>.html)')
    .option('--open', 'Open that page in your browser')
    .option('--json', 'Print the results as JSON (see docs/audience.md for the fields)')
    .details({
      arguments: {
        '<lab>': 'A lab that has an arena game, such as 10-swarm',
        '[files...]': `Lab files, or a directory or ZIP file of submissions in any layout that "peerlab class grade"
          accepts (default: your own code)`,
      },
      notes: [
        `Each submission runs in its own sandbox. If one hangs, floods the network, or crashes, it loses its own points
        and the others keep playing.`,
      ],
      examples: {
        'Play your own code against the built-in bots': 'npx peerlab arena 10-swarm',
        'Enter three files': 'npx peerlab arena 10-swarm ann.ts ben.ts cem.ts',
        'Run a class tournament and open the results': 'npx peerlab arena 10-swarm submissions --seeds 1..50 --open',
      },
    })
    .action(async (lab: string | undefined, files: readonly string[], options: Omit<ArenaRequest, 'lab' | 'files'>) => {
      const { runArena } = await import('../simulate/arena/run-arena.ts')
      await runArena(context, { ...options, lab, files })
    })
}
