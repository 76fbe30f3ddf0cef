import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import { moduleHelp } from './common.ts'

export function planCommand(context: Context): Command {
  const load = () => import('../present/plan/show-plan.ts')
  const plan = new Command('plan')
    .summary('Write your own workshop plan and see its timetable')
    .description(`A plan is a YAML file that lists a workshop's modules, labs, breaks, and your own slides. Pass it to
      start, rehearse, export, or build with --plan. See docs/workshop-plans.md for the format.`)
    .usage('<command> [options]')
  plan
    .command('new')
    .summary('Write a starting file from a built-in plan')
    .description('Copy a built-in plan to a file that you can edit. This never overwrites a file.')
    .usage('[file] [options]')
    .argument('[file]', 'The file to write', 'my-workshop.yaml')
    .option('--from <plan>', 'The built-in plan to copy', 'half-day')
    .details({
      examples: { 'Start from the evening on NAT traversal': 'npx peerlab plan new meetup.yaml --from evening-nat' },
    })
    .action(async (file: string, { from }: { readonly from: string }) => {
      const { newPlan } = await import('../present/plan/new-plan.ts')
      newPlan(context, file, from)
    })
  plan
    .command('show')
    .summary('Check a plan and print its slides and timetable')
    .description('Check a plan and the files that it names, list its slides, and print when each step starts.')
    .usage('<plan> [options]')
    .argument('<plan>', "A plan file, or a built-in plan's name")
    .action(async (name: string) => (await load()).showPlan(context, name))
  plan
    .command('slides')
    .summary("List a module's parts and slide ids")
    .description('List the part names and slide ids that a plan can use in "skip" and "only", with their durations.')
    .usage('<module> [options]')
    .argument('<module>', moduleHelp)
    .action(async (module: string) => (await load()).listSlides(context, module))
  plan
    .command('list')
    .summary('List the built-in plans')
    .description('List the built-in plans and how long each one takes.')
    .action(async () => (await load()).listPlans(context))
  return plan
}
