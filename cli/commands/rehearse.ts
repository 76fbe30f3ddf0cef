import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import { moduleHelp, planHelp } from './common.ts'

export function rehearseCommand(context: Context): Command {
  return new Command('rehearse')
    .summary('Test every slide and demo on this machine before you present')
    .description(`Open every slide, play every demo, and report the ones that are slow or broken. Run this the day
      before your workshop, on the machine that you'll present from.`)
    .usage('[module] [options]')
    .argument('[module]', `${moduleHelp} (default: the whole course)`)
    .option('--plan <workshop>', planHelp)
    .option(
      '--audience <people>',
      `Instead of testing the slides, practice presenting to this many simulated participants, who vote, ask questions,
      and act as nodes. In the capstone's finale, up to 60 of them run a full node.`,
    )
    .option('--port <number>', 'Port of the slide server to use with --audience (default: 3030)')
    .details({
      notes: [
        `Each demo plays for ten seconds, so a deck takes about three minutes. Slow or broken slides are marked with
        "!". The test works offline, but it requires Chromium, Chrome, or Edge.`,
      ],
      lists: { 'Exit codes': { 0: 'Every demo ran, even if some slides were slow', 1: 'At least one demo is broken' } },
      examples: {
        'Test the slides for a half-day workshop': 'npx peerlab rehearse --plan half-day',
        'Practice with a simulated audience of 40': 'npx peerlab rehearse --audience 40',
      },
    })
    .action(async (module: string | undefined, { audience, ...options }: RehearseOptions) => {
      if (audience !== undefined) {
        const { rehearseRoom } = await import('../present/rehearse/rehearse-room.ts')
        return await rehearseRoom(context, { module, audience, ...options })
      }
      const { rehearse } = await import('../present/rehearse/rehearse.ts')
      await rehearse(context, { module, plan: options.plan })
    })
}

interface RehearseOptions {
  readonly plan?: string
  readonly audience?: string
  readonly port?: string
}
