import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import type { LiveRequest } from '../simulate/live/read-live.ts'
import {
  collect,
  interruptedHelp,
  ownLabHelp,
  passedFlags,
  rejectUnused,
  scenarioArguments,
  setHelp,
} from './common.ts'

type LiveOptions = Omit<LiveRequest, 'what' | 'excess'> & { readonly with?: string }

export function liveCommand(context: Context): Command {
  return new Command('live')
    .summary('Run a scenario over real libp2p connections on this machine')
    .description(`Run a scenario's protocol code on js-libp2p nodes in this process, then repeat the run in the
      simulator with the measured latency and compare the results. No two live runs are identical.`)
    .usage('<scenario> [options]\n<lab> --with <peers>')
    .argument('[scenario]')
    .option('--nodes <number>', 'Number of nodes, from 2 to 200 (default: 20, or as many as the scenario needs)')
    .option(
      '--seed <number>',
      "Random seed for the topology, the publisher, and the nodes' random choices (default: chosen at random)",
    )
    .option('--set <name=value>', setHelp, collect)
    .option('--lab <id>', ownLabHelp)
    .option(
      '--with <peers>',
      `Test your lab code against third-party implementations: "libp2p" for 03-gossip, 06b-kademlia, and 06c-wire,
      or "bittorrent" for 10-swarm`,
    )
    .option('--json', 'Print the result as JSON')
    .allowExcessArguments()
    .details({
      arguments: {
        '<scenario>': scenarioArguments['<scenario>'],
        '<lab>': 'The lab to test when you use --with, such as 06b-kademlia',
      },
      notes: [
        `The nodes listen on free ports on 127.0.0.1 and connect over TCP, Noise, and Yamux, in the topology that the
        simulator builds from the same seed. Messages have their real latency unless you set one, as in
        "--set latency=50", in which case Peerlab delays each message as the simulator would. To drop messages, use
        "--set loss=0.1".`,
        `If a run would last more than 20 seconds, Peerlab speeds up the nodes' clocks. Scenarios that depend on spoofed
        senders, NATs, or very long time spans can't run live, and the error message explains why.`,
      ],
      lists: {
        'JSON fields': {
          'scenario, seed, parameters': 'The inputs to the run',
          'nodes, connections': 'The size of the network',
          reason: `Why the run ended: "idle" (nothing left to do), "over" (the scenario finished), "time" (its duration
            elapsed), or "storm" (too much traffic)`,
          time: 'Time from the start to the last event, in milliseconds',
          events: 'Number of events processed',
          latency: `{mean, least, most, held}: packet latency in milliseconds while the last gossip message was
            spreading, or over the whole run if there was none`,
          'measured, simulated': "The scenario's metrics on real connections and in the simulator",
          heard: `{measured, simulated}: when each node received the last gossip message, in milliseconds after it was
            published (empty if there was none)`,
          refused: "Number of frames that weren't valid messages",
          checks: 'A list of {title, passed}. A failed check also has {expected, happened}.',
        },
        'Exit codes': { 0: 'All checks passed', 1: 'At least one check failed', 130: interruptedHelp },
      },
      examples: {
        'Gossip among 20 real nodes': 'npx peerlab live gossip --nodes 20',
        'Run Kademlia with a fixed seed': 'npx peerlab live kademlia --seed 7',
        'Use more nodes and override parameters':
          'npx peerlab live gossip --nodes 50 --seed 7 --set fanout=2 --set style=gossip',
        'Run your own gossip code': 'npx peerlab live gossip --lab 03-gossip',
        'Test your Kademlia code against js-libp2p': 'npx peerlab live 06b-kademlia --with libp2p',
      },
    })
    .action(async (what: string | undefined, options: LiveOptions, command: Command) => {
      const { optionalPackages, requirePackages } = await import('../shared/optional-packages.ts')
      requirePackages('"peerlab live"', optionalPackages.live)
      if (options.with !== undefined) {
        const excess = command.args.slice(1).map((argument) => `"${argument}"`)
        const unused = [...passedFlags(command, ['nodes', 'seed', 'set', 'lab']), ...excess]
        rejectUnused(unused, 'live --with', 'It runs a fixed test, so pass only the lab and, optionally, --json.')
        const { runInterop } = await import('../simulate/live/interop/run-interop.ts')
        return await runInterop(context, { what, who: options.with, json: options.json ?? false })
      }
      const { runLiveCommand } = await import('../simulate/live/run-live.ts')
      await runLiveCommand(context, { ...options, what, extraArgs: command.args.slice(1) })
    })
}
