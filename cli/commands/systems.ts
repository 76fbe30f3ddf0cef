import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'

export function systemsCommand(context: Context): Command {
  return new Command('systems')
    .summary('List well-known P2P systems and related simulations')
    .description('List well-known peer-to-peer systems, or describe one and suggest a simulation that resembles it.')
    .usage('[system] [options]')
    .argument('[system]', 'The system to describe, such as napster (default: list them all)')
    .option('--json', 'Print the systems as a JSON array')
    .details({
      lists: {
        'JSON fields': {
          'id, name, years': "The system's ID, its name, and the years when it was active",
          finds: 'How peers find each other or the content they want',
          moves: 'How data is transferred',
          center: 'Which parts are centralized',
          taught: 'The lesson to take from the system',
          status: '{text, month}: its status as of a month, such as 2026-12',
          sources: 'A list of {name, url}',
          shows: 'What the related simulation demonstrates',
          link: 'A link to that simulation, for "npx peerlab run" or "npx peerlab open"',
        },
      },
      examples: { 'Read about Napster': 'npx peerlab systems napster' },
    })
    .action(async (id: string | undefined, { json = false }: { readonly json?: boolean }) => {
      const { listSystems } = await import('../simulate/systems/list-systems.ts')
      listSystems(context, { id, json })
    })
}
