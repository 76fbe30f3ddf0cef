import type { Context } from '../shared/context.ts'
import type { BuildRequest } from '../present/build/build-pages.ts'
import { Command } from '../shared/help/command.ts'
import { allowSolutionsOption, answersHelp, planHelp } from './common.ts'

export function buildCommand(context: Context): Command {
  return new Command('build')
    .summary('Build the course as a static website')
    .description('Build the course and your own decks as a static website that any web server can host.')
    .option('--out <dir>', 'The output directory. A rebuild keeps the files that you add to it', 'dist')
    .option('--site-url <url>', "The site's public URL, for link previews and the sitemap")
    .option('--repository <url>', 'The URL of your repository, which the footer links to')
    .option('--plan <workshop>', planHelp)
    .option('--with-notes', 'Include the speaker notes, which every visitor will be able to read')
    .option('--answers', answersHelp)
    .option('--no-answers', 'Leave the answers and their code out of the hints, now and in later updates')
    .option(...allowSolutionsOption)
    .details({ examples: { 'Build the site into ./public': 'npx peerlab build --out public' } })
    .action(async ({ siteUrl, ...options }: BuildRequest & { readonly siteUrl?: string }) => {
      const { buildPages } = await import('../present/build/build-pages.ts')
      await buildPages(context, { ...options, address: siteUrl })
    })
}
