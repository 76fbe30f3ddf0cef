import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import type { NodeRequest } from '../node/run-node.ts'

export function nodeCommand(context: Context): Command {
  return new Command('node')
    .summary('Run your full node alone, with a friend, or with the class')
    .description(`Run your code from lab 17-full-node as a real process. It shows its peers, its chain head, and the
      confirmed posts, and it posts each line that you type. By default, it starts a small local network to talk to.`)
    .option('--session <address>', "Join a workshop's network, using the address on the presenter's screen")
    .option(
      '--listen [address]',
      `Let other nodes join your local network over libp2p. A port (default: 4001) accepts only this computer, and a
      multiaddr such as /ip4/0.0.0.0/tcp/4001 accepts others too.`,
    )
    .option('--connect <multiaddr>', 'Join the network of a node that was started with --listen')
    .option('--name <name>', 'The name that others see (default: a number)')
    .option('--data <dir>', "Where to keep the node's key and chain (default: .peerlab/full-node)")
    .option('--built-in', 'Run the built-in node instead of your code')
    .option('--json', 'Print the status as one line of JSON whenever it changes')
    .details({
      notes: ["It's safe to kill the process at any time. Run the same command again to resume."],
      lists: {
        'JSON fields': {
          'isOnline, name': 'Whether the node is connected, and its name on the network',
          peers: "The names of the node's peers",
          head: '{id, height}, or null until the node announces its head',
          targetHeight: "The height of the validators' longest chain, or null if it's unknown",
          posts: 'The last 100 confirmed posts, as {id, height, account, name, text}',
        },
        'Exit codes': { 0: 'Stopped with Ctrl+C', 3: "The node crashed, was dropped, or couldn't connect" },
      },
      examples: {
        'Run your node on a local network': 'npx peerlab node',
        'Let a friend connect to it': 'npx peerlab node --listen /ip4/0.0.0.0/tcp/4001',
        'Join the class': 'npx peerlab node --session 192.168.1.5:3030 --name Ada',
      },
    })
    .action(async (request: NodeRequest) => {
      const { runNode } = await import('../node/run-node.ts')
      await runNode(context, request)
    })
}
