import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'

export function moduleCommand(context: Context): Command {
  const group = new Command('module')
    .summary('Create your own module, and validate its lab')
    .description('Create and maintain the modules that you write. See docs/module-tutorial.md to get started.')
    .usage('<command> [options]')
  group
    .command('new')
    .summary('Create a small working module for you to adapt')
    .description('Create a protocol, scenario, lab, deck, and chapter in the current directory, for you to adapt.')
    .usage('<name> [options]')
    .argument('<name>', "The module's name, such as relays")
    .option('--empty', 'Write only the configuration files')
    .action(async (name: string, { empty = false }: { readonly empty?: boolean }) => {
      const { initModule } = await import('../setup/init/init-module.ts')
      initModule(context, process.cwd(), name, empty)
    })
  group
    .command('check')
    .summary('Validate the labs')
    .description(`Verify that each lab's starter code fails, its reference solution passes, its checks catch every
      known-wrong solution, and its README and hints are complete.`)
    .usage('[lab]')
    .argument('[lab]', 'The lab to check, such as 03-gossip (default: every lab)')
    .details({ lists: { 'Exit codes': { 0: 'All checks passed', 1: 'At least one check failed' } } })
    .action(async (lab: string | undefined) => {
      const { showCourseCheck } = await import('../labs/course/show-course-check.ts')
      const { deckChecks } = await import('../present/course-tree/check-decks.ts')
      await showCourseCheck(context, lab, deckChecks)
    })
  group
    .command('starter')
    .summary("Generate a lab's starter code from its marked solution")
    .description(`Generate a lab's starter code by removing the parts between "// student:begin" and "// student:end"
      from its solution. If the solution has no markers, the lab's current files become the starter code. Peerlab
      records the starter in the manifest, so that "npx peerlab lab reset" can restore it.`)
    .usage('<lab>')
    .argument('<lab>', 'A lab, such as 03-gossip')
    .action(async (lab: string) => {
      const { writeStarters } = await import('../labs/course/write-starters.ts')
      writeStarters(context, lab)
    })
  return group
}
