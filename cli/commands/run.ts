import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import type { RunRequest } from '../simulate/run/run-scenario.ts'
import { collect, ownLabHelp, scenarioArguments, setHelp } from './common.ts'

export function runCommand(context: Context): Command {
  return new Command('run')
    .suggestFor('sim', 'simulate', 'replay', 'demo')
    .summary('Run a simulation in the terminal, or replay one from a link')
    .description(`Run a simulation and print a summary. Simulations are deterministic, so the same seed and parameters
      always produce the same result.`)
    .usage('<scenario | file> [options]\n"<link>" [options]\n<lab>/<task>')
    .argument('[scenario]')
    .optionsGroup('Simulation')
    .option('--seed <number>', 'Random seed, a non-negative integer (default: chosen at random and printed)')
    .option('--set <name=value>', setHelp, collect)
    .option('--until <ms>', 'Stop at this simulated time')
    .option('--lab <id>', ownLabHelp)
    .option(
      '--topology <file>',
      'Load nodes, links, and latencies from a CSV, GraphML, or GML file (see docs/experiments.md)',
    )
    .optionsGroup('Debugging')
    .option('--check', 'Test for nondeterminism: run twice more and report the first event that differs')
    .option(
      '--why <node[:id]>',
      "Explain why a node did or didn't receive a gossip message (default id: the last message published)",
    )
    .optionsGroup('Output')
    .option('--json', 'Print the result as JSON')
    .option('--packets <file>', 'Write every packet to a file as JSON Lines')
    .option('--trace <file>', 'Write a trace for "peerlab trace" (gossipsub scenario only)')
    .allowExcessArguments()
    .details({
      arguments: {
        ...scenarioArguments,
        '<link>': `A peerlab: link or web URL to replay. Quote it so that your shell doesn't interpret it. A link
          includes its seed and parameters, so you can't combine it with --seed or --set.`,
        '<lab>/<task>': `A lab task that your code fails, such as 10-swarm/partners. Peerlab finds the smallest failing
          run and replays it.`,
      },
      lists: {
        'JSON fields': {
          'scenario, seed, parameters': 'The inputs to the run',
          fingerprint: "A hash of the run's events, for comparing two runs",
          time: 'Simulated time of the last event, in milliseconds',
          events: 'Number of events processed',
          messages: 'Number of packets sent',
          measures: "The scenario's metrics (null if a metric has no value yet)",
          wallSeconds: 'Wall-clock time, excluding setup',
          rssBytes: 'Resident memory at the end of the run',
          check: `{passed, difference}, present only with --check. The difference is null if the runs match. Otherwise
            it's {event, time, node, kind, first, second, likelyCause}.`,
        },
        'Exit codes': {
          0: 'The simulation finished',
          1: "--check found a difference, or a replay didn't match the fingerprint in its link",
        },
      },
      examples: {
        'Run the gossip scenario with a fixed seed': 'npx peerlab run gossip --seed 7',
        'Lower the fanout and drop 10% of packets': 'npx peerlab run gossip --seed 7 --set fanout=2 --set loss=0.1',
        'Replay a run that someone shared with you': 'npx peerlab run "peerlab:gossip?seed=7;fanout=2"',
        'Run your own scenario': 'npx peerlab run ./ring.ts --seed 7',
      },
    })
    .action(async (what: string | undefined, options: Omit<RunRequest, 'what' | 'excess'>, command: Command) => {
      const { runScenario } = await import('../simulate/run/run-scenario.ts')
      await runScenario(context, { ...options, what, extraArgs: command.args.slice(1) })
    })
}
