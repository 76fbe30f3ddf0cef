import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import type { ScoreOptions } from '../simulate/score/check-scores.ts'
import { jobsHelp } from './common.ts'

export function scoreCommand(context: Context): Command {
  return new Command('score')
    .summary('Check a GossipSub scoring configuration')
    .description(
      `Look for problems in GossipSub peer scoring parameters, first with arithmetic and then in simulated networks.
        See docs/gossipsub-scoring.md for the file format.`,
    )
    .usage('[file] [other] [options]')
    .argument('[file]', 'A JSON file with the parameters, message rates, and library')
    .argument('[other]', 'A second file to compare with the first')
    .option('--example', 'Write a commented example to the file, or print it')
    .option('--no-simulation', 'Only do the arithmetic')
    .option('--seeds <count>', 'Number of seeds for each trial (default: 3)')
    .option('--duration <time>', 'Simulated time per run, such as 20m (default: automatic)')
    .option('--pause <time>', 'Length of the pause in traffic (default: 1m)')
    .option('--lag <time>', 'Extra delay of the slow peers (default: 1s past the longest delivery window)')
    .option(
      '--subnets <count>',
      'Simulate at most this many similar topics (default: all, or 2 if that would be too slow)',
    )
    .option('--jobs <count>', jobsHelp)
    .option('--json', 'Print the report as JSON')
    .details({
      lists: {
        'Exit codes': {
          0: 'No findings, except those in the file\'s "accept" field',
          1: 'At least one finding, in either file',
          2: 'Invalid usage or an invalid file',
          3: 'No findings, but the simulation was too heavy, too short, or partial',
        },
      },
      examples: {
        'Write a starting point': 'npx peerlab score --example config.json',
        'Check it': 'npx peerlab score config.json',
        'Compare two configurations': 'npx peerlab score old.json new.json',
      },
    })
    .action(async (file: string | undefined, other: string | undefined, options: ScoreOptions) => {
      const { checkScores } = await import('../simulate/score/check-scores.ts')
      await checkScores(
        context,
        [file, other].filter((path) => path !== undefined),
        options,
      )
    })
}
