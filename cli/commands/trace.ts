import { Command } from 'commander'
import type { Context } from '../context.ts'
import type { TraceRequest } from '../trace/show-trace.ts'

export function traceCommand(context: Context): Command {
  return new Command('trace')
    .description('show what happened in a real gossipsub network, from the traces of its nodes')
    .argument('<file...>', 'JSON or protobuf traces from go-libp2p-pubsub (plain or gzipped), or directories of them')
    .option('--json', 'print an object for programs')
    .option('--open', 'also show it in the browser: the mesh as it changed, and the way of each message')
    .option('--port <number>', 'the port for --open; without it 3030')
    .addHelpText(
      'after',
      `
Pass the files of all nodes at once. Peerlab skips empty files and incomplete events, corrects clock skew,
and reports what it read and skipped on stderr.

The JSON is {nodes, messages, delivered, duplicates, rejected, delay}:
  nodes        peers that traced something
  messages     different messages
  delivered    first copies; what authors deliver to themselves does not count
  delay        {p50, p99, max} from the publication to a delivery, in ms; null if nothing was delivered

${context.out.bold('Examples:')}
  npx peerlab trace node*.json
  npx peerlab trace node*.json --open
  npx peerlab run gossipsub --seed 7 --trace run.json`,
    )
    .action(async (files: readonly string[], options: TraceRequest) => {
      const { showTrace } = await import('../trace/show-trace.ts')
      await showTrace(context, files, options)
    })
}
