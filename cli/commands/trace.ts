import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import type { TraceRequest } from '../present/trace/show-trace.ts'

export function traceCommand(context: Context): Command {
  return new Command('trace')
    .summary('Analyze trace files from a real GossipSub network')
    .description(
      'Analyze the trace files from a real GossipSub network, and report deliveries, duplicates, and delays.',
    )
    .usage('<file...> [options]')
    .argument(
      '<file...>',
      `JSON or protobuf traces from go-libp2p-pubsub (plain or gzipped), or directories that contain them. Pass the
      files from all nodes at once.`,
    )
    .option('--json', 'Print the summary as JSON')
    .option('--open', 'Also replay the trace in your browser, showing how the mesh changed and how each message spread')
    .option('--port <number>', 'Port to serve on with --open (default: 3030, or the next free port)')
    .details({
      notes: [
        `Peerlab corrects for clock skew between nodes, and skips empty files and incomplete events. It reports what it
        read and skipped on stderr. See docs/real-networks.md for how to record traces.`,
      ],
      lists: {
        'JSON fields': {
          nodes: 'Number of peers that logged at least one event',
          messages: 'Number of distinct messages',
          delivered: "Number of first-time deliveries, excluding a publisher's delivery to itself",
          duplicates: 'Number of duplicate copies received',
          rejected: 'Number of copies rejected',
          delay: '{p50, p99, max}: time from publication to delivery, in milliseconds (null if nothing was delivered)',
        },
      },
      examples: {
        'Summarize the traces from all nodes': 'npx peerlab trace "node*.json"',
        'Replay them in your browser': 'npx peerlab trace "node*.json" --open',
        'Generate a sample trace with the simulator': 'npx peerlab run gossipsub --seed 7 --trace run.json',
      },
    })
    .action(async (files: readonly string[], options: TraceRequest) => {
      const { showTrace } = await import('../present/trace/show-trace.ts')
      await showTrace(context, files, options)
    })
}
