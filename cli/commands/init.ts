import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'

export function initCommand(context: Context): Command {
  return new Command('init')
    .summary('Copy the labs into the current directory')
    .description(`Copy the labs into the current directory. Use this when you've installed Peerlab as a package; a clone
      already contains the labs.`)
    .details({
      notes: [
        `Run this command again after you update the package. It adds new labs, restores missing files, and updates the
        READMEs and starter files that you haven't changed. It never overwrites your work.`,
      ],
    })
    .action(async () => {
      const { initWorkspace } = await import('../setup/init/init-workspace.ts')
      initWorkspace(context, process.cwd())
    })
}
