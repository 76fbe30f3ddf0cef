import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import type { PresentRequest } from '../present/start/present-slides.ts'
import { allowSolutionsOption, answersHelp, moduleHelp, noOpenHelp, planHelp, portHelp } from './common.ts'

export function startCommand(context: Context): Command {
  return new Command('start')
    .suggestFor('slides', 'deck', 'decks', 'book', 'present', 'serve')
    .summary('Open the slides and the book, to study or to present')
    .description(`Open the start page, which leads to the lecture, the decks, the book, and the labs. If you name a module
      or a plan, its slides open instead. Everything runs on this machine and works offline.
      Press Ctrl+C to stop the server. See docs/presenting.md for how to
      run a workshop.`)
    .usage('[module] [options]')
    .argument('[module]', `${moduleHelp} (default: the whole course)`)
    .option('--plan <workshop>', planHelp)
    .option(
      '--share',
      `Let the audience on your local network follow your slides and demos in sync, and let you control the presentation
      from your phone`,
    )
    .option(
      '--public-url <url>',
      'Send the audience to this URL, for a tunnel or proxy that forwards to this server (implies --share)',
    )
    .option('--site-url <url>', "Link the audience's take-home summaries to your published copy of the course")
    .option('--new-session', "Start a new session, without the previous audience's votes, questions, and names")
    .option('--answers', answersHelp)
    .option('--no-answers', 'Leave the answers and their code out of the hints, and offer no offline package')
    .option(...allowSolutionsOption)
    .option(
      '--edit',
      "Reload a deck as soon as you save it, on this machine only (for authors; can't be used with --share or --plan)",
    )
    .option('--port <number>', portHelp)
    .option('--no-open', noOpenHelp)
    .details({
      examples: {
        'Open the start page': 'npx peerlab start',
        'Give the one-hour lecture': 'npx peerlab start --plan lecture',
        'Open the gossip module': 'npx peerlab start gossip',
        'Present a half-day workshop and let the audience follow along': 'npx peerlab start --plan half-day --share',
        'Share the slides through a tunnel': 'npx peerlab start --port 3030 --public-url https://talk.example.com',
        'Present your own plan': 'npx peerlab start --plan my-workshop.yaml',
      },
    })
    .action(async (module: string | undefined, options: Omit<PresentRequest, 'module'>) => {
      const { presentSlides } = await import('../present/start/present-slides.ts')
      await presentSlides(context, {
        ...options,
        module,
        share: options.share === true || options.publicUrl !== undefined,
      })
    })
}
