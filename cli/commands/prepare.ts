import { writeFileSync } from 'node:fs'
import { Command } from 'commander'
import type { Context } from '../shared/context.ts'
import { linkOwnNode } from '../setup/link-own-node.ts'
import { projectRoot } from '../shared/project.ts'

const quickWay = `
Peerlab is built from its sources here, which takes minutes. If "npm run pack:branch" was run in that repository, the same
address with #package at its end takes seconds.
`

/**
 * npm calls this after installing a clone, and before and after packing it. An install doesn't wait for the decks, because
 * `peerlab start` builds what it needs. Called by hand, it builds them ahead of time.
 */
export function prepareCommand(context: Context): Command {
  const command = new Command('prepare').description(
    "Build the decks ahead of time so that the first start doesn't have to.",
  )
  command.option('--all', 'Also build the practice site and the embeddable demos')
  return command.action(async ({ all = false }: { readonly all?: boolean }) => {
    if (process.env['_PACOTE_NO_PREPARE_'] !== undefined) tellTerminal(quickWay)
    if (process.env['npm_lifecycle_event'] === 'postpack')
      return (await import('../setup/packaging/finish-tarball.ts')).finishTarball()
    if (process.env['npm_package_resolved'] !== undefined)
      return await (await import('../setup/packaging/prepare-package.ts')).preparePackage(context)
    linkOwnNode(projectRoot)
    if (process.env['npm_lifecycle_event'] === 'prepare') return
    const { builtDecks, builtDemos, builtPhonePage, builtPractice, builtRead } =
      await import('../present/start/build-decks.ts')
    const others = async (): Promise<void> => {
      for (const built of [builtPhonePage, builtDecks, ...(all ? [builtPractice, builtDemos] : [])])
        await built(context)
    }
    // The pages to read run every demo, which takes one processor as long as all other parts together.
    const ends = await Promise.allSettled([builtRead(context), others()])
    const failed = ends.find((end) => end.status === 'rejected')
    if (failed === undefined) return
    if (all) throw failed.reason
    context.err.line('The decks could not be built now; the first start does it.')
  })
}

/** npm keeps for itself what is printed while it installs from git. */
function tellTerminal(text: string): void {
  try {
    writeFileSync(process.platform === 'win32' ? '\\\\.\\CONOUT$' : '/dev/tty', text)
  } catch {
    // There is none, so nobody waits.
  }
}
