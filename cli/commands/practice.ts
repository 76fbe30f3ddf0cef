import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import { noOpenHelp, portHelp } from './common.ts'

export function practiceCommand(context: Context): Command {
  return new Command('practice')
    .summary('Work on the labs in your browser')
    .description(`Open the practice site, where you edit a lab in your browser and watch the simulation next to your
      code. It edits your files in labs/, and shares your progress with "npx peerlab lab watch". If
      "npx peerlab start" is already serving this workspace on the port, Peerlab reuses that server.`)
    .argument('[lab]', 'The lab to open, such as 03-gossip (default: the list of labs)')
    .option('--port <number>', portHelp)
    .option('--no-open', noOpenHelp)
    .action(async (lab: string | undefined, options: { readonly port?: string; readonly open: boolean }) => {
      const { openPractice } = await import('../present/open/open-practice.ts')
      await openPractice(context, { ...options, lab })
    })
}
