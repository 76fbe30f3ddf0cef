import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import { noOpenHelp, portHelp, scenarioArguments } from './common.ts'

export function openCommand(context: Context): Command {
  return new Command('open')
    .summary('Open a simulation in the browser playground')
    .description('Open a replay link, your own scenario, or a failing lab task in the browser playground.')
    .usage('"<link>" [options]\n<file> [options]\n<lab>/<task> [options]')
    .argument('<link>')
    .option('--port <number>', portHelp)
    .option('--no-open', noOpenHelp)
    .details({
      arguments: {
        '<link>': "A peerlab: link or web URL to replay. Quote it so that your shell doesn't interpret it.",
        '<file>': scenarioArguments['<file>'],
        '<lab>/<task>': `A lab task that your code fails, such as 10-swarm/partners. Peerlab opens the smallest failing
          run and prints a URL that contains its full link.`,
      },
      notes: [
        `If "npx peerlab start" is already running on the port, Peerlab reuses that server. Otherwise, or if you open
        your own scenario, it starts a server that runs until you press Ctrl+C.`,
      ],
      examples: {
        'Watch a run that someone shared with you': 'npx peerlab open "peerlab:gossip?seed=7;fanout=2"',
        'Explore your own scenario': 'npx peerlab open ./ring.ts',
      },
    })
    .action(async (link: string, { port, open }: { readonly port?: string; readonly open: boolean }) => {
      const { openLink } = await import('../present/open/open-link.ts')
      await openLink(context, { link, port, open })
    })
}
