import { Command } from 'commander'
import type { Context } from '../context.ts'

export function initCommand(context: Context): Command {
  return new Command('init')
    .description('write the labs into this folder, where Peerlab is installed as a package')
    .option(
      '--module <name>',
      'for authors: write a small module of your own instead, which works and which you change',
    )
    .addHelpText(
      'after',
      `
Run it again after updating the package. It adds new labs, restores missing files, and updates
the READMEs and starters that you haven't changed. It never overwrites your work.`,
    )
    .action(async ({ module }: { readonly module?: string }) => {
      if (module !== undefined) {
        const { initModule } = await import('../init/init-module.ts')
        return initModule(context, process.cwd(), module)
      }
      const { initWorkspace } = await import('../init/init-workspace.ts')
      initWorkspace(context, process.cwd())
    })
}
