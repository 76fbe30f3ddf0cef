import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import type { RoomOptions } from '../labs/room.ts'
import type { CheckOptions } from '../labs/check-lab.ts'
import type { FetchOptions } from '../labs/fetch/fetch-labs.ts'
import type { SubmitOptions } from '../labs/submit-lab.ts'
import type { ServePage } from '../labs/watch-lab.ts'
import type { DashboardRequest } from '../present/open/open-dashboard.ts'
import { collect, noOpenHelp, portHelp } from './common.ts'

const defaultLabHelp = `If you omit it, Peerlab uses the lab in the current directory. Outside a lab directory, it uses
  the lab you last worked on, or the next one if you've finished that.`
const shareProgressOption = [
  '--session <address>',
  `Share your progress with the presenter of a workshop, using the address on their screen. This anonymously sends the
  IDs of the passing tasks and the failing rule, not your code.
  Peerlab remembers the address for 12 hours; use "--session none" to stop sharing.`,
] as const
const presenterAddressHelp = `The address on the presenter's screen, such as 192.168.1.5:3030. Peerlab remembers it for
  12 hours and shares the progress of your later checks.`
const nameOption = [
  '--name <name>',
  'The name that the presenter sees next to files you send (default: a number). Your progress stays anonymous until you ask for help.',
] as const
const languageOption = [
  '--lang <language>',
  `Work in rust, go, or ts. This creates a starter project if there isn't one, and Peerlab remembers your choice. See
  docs/rust-and-go.md.`,
] as const

export function labCommand(context: Context): Command {
  const lab = new Command('lab')
    .summary('Work on a lab: check your code, get hints, view the solution')
    .description(`Work on the labs. Each lab gives you starter code to complete and a set of tasks that test it. See
      docs/student-guide.md for a walkthrough.`)
    .usage('<command> [options]')
    .details({
      examples: {
        'Find out which lab to do next': 'npx peerlab lab next',
        'Check the gossip lab every time you save': 'npx peerlab lab watch 03-gossip',
      },
    })

  lab.commandsGroup('Everyday')
  lab
    .command('next')
    .summary('Show which lab to do next')
    .description('Show which lab to do next, what to read first, and which file to edit.')
    .action(async () => {
      const { showNext } = await import('../labs/show-next.ts')
      showNext(context)
    })
  lab
    .command('watch')
    .suggestFor('start')
    .summary('Check your code every time you save')
    .description(`Show one task at a time, and test your code every time you save. The last line lists the keys, such
      as h for a hint, n for the next lab, and q to quit.`)
    .usage('[lab] [options]')
    .argument('[lab]', `The lab to watch, such as 03-gossip. ${defaultLabHelp}`)
    .option(...languageOption)
    .option(...shareProgressOption)
    .option(...nameOption)
    .details({
      examples: {
        'Work on the gossip lab': 'npx peerlab lab watch 03-gossip',
        'Work on it in Rust': 'npx peerlab lab watch 03-gossip --lang rust',
      },
    })
    .action(async (id: string | undefined, options: CheckOptions) => {
      if (context.out.isLive) context.out.line(context.out.dim('Loading the lab …'))
      const { watchLab } = await import('../labs/watch-lab.ts')
      const servePage: ServePage = async (getState) => {
        const { openLabPage } = await import('../present/open/open-lab-page.ts')
        return await openLabPage(context, getState)
      }
      await watchLab(context, id, servePage, options)
    })
  lab
    .command('check')
    .suggestFor('test')
    .summary('Check your code once')
    .description(`Test your code against a lab's tasks and explain the first failure. To rerun the tests every time you
      save, use "npx peerlab lab watch" instead.`)
    .usage('[lab] [options]')
    .argument('[lab]', `The lab to check, such as 03-gossip. ${defaultLabHelp}`)
    .option(...languageOption)
    .option(...shareProgressOption)
    .option(...nameOption)
    .details({
      lists: { 'Exit codes': { 0: 'All tasks passed', 1: "At least one task didn't pass" } },
      examples: {
        "Check the lab you're working on": 'npx peerlab lab check',
        'Check the eclipse lab and share your progress': 'npx peerlab lab check 05-eclipse --session 192.168.1.5:3030',
      },
    })
    .action(async (id: string | undefined, options: CheckOptions) => {
      const { checkLab } = await import('../labs/check-lab.ts')
      await checkLab(context, id, options)
    })
  lab
    .command('hint')
    .summary('Show the next hint for your current task')
    .description("Reveal one more hint for your current task, along with the hints that you've already seen.")
    .usage('[lab] [options]')
    .argument('[lab]', `The lab you need help with, such as 03-gossip. ${defaultLabHelp}`)
    .option('--task <id>', 'Show a hint for this task instead')
    .action(async (id: string | undefined, { task }: { readonly task?: string }) => {
      const { showHint } = await import('../labs/show-hint.ts')
      showHint(context, id, task)
    })
  lab
    .command('predict')
    .summary('Guess what your code will do, and find out')
    .description("Enter your guesses for a lab's predictions. Once the core tasks pass, compare them with your code.")
    .usage('[lab]')
    .argument('[lab]', `The lab to make predictions for, such as 03-gossip. ${defaultLabHelp}`)
    .action(async (id: string | undefined) => {
      const { askPredictions } = await import('../labs/ask-predictions.ts')
      await askPredictions(context, id)
    })
  lab
    .command('questions')
    .summary('Answer questions about a run of your code')
    .description('Test your understanding by answering questions about a simulation that runs your code.')
    .usage('[lab]')
    .argument('[lab]', `The lab to answer questions about, such as 03-gossip. ${defaultLabHelp}`)
    .action(async (id: string | undefined) => {
      const { askQuestions } = await import('../labs/ask-questions.ts')
      await askQuestions(context, id)
    })
  lab
    .command('list')
    .suggestFor('labs', 'progress', 'status')
    .summary('List the labs and your progress')
    .description('List the labs and show your progress in each one.')
    .action(async () => {
      const { listLabs } = await import('../labs/list-labs.ts')
      listLabs(context)
    })
  lab
    .command('solution')
    .summary('Print the reference solution')
    .description(`Print a lab's reference solution. If you only need a nudge, try "npx peerlab lab hint" first.`)
    .usage('<lab> [options]')
    .argument('<lab>', 'The lab whose solution you want to see, such as 03-gossip')
    .option('--beside', 'Show the solution side by side with your code')
    .option('--lang <language>', "Show the solution in rust, go, or ts (default: the language that you're working in)")
    .action(async (id: string, { beside = false, lang }: { readonly beside?: boolean; readonly lang?: string }) => {
      const { showSolution } = await import('../labs/show-solution.ts')
      showSolution(context, id, beside, lang)
    })
  lab
    .command('reset')
    .summary("Restore a lab's starter files")
    .description(
      "Restore a lab's starter files so that you can start over. Your files are backed up in .peerlab/backups.",
    )
    .usage('<lab>')
    .argument('<lab>', 'The lab to reset, such as 03-gossip')
    .action(async (id: string) => {
      const { resetLab } = await import('../labs/reset-lab.ts')
      resetLab(context, id)
    })

  lab.commandsGroup('Debugging')
  lab
    .command('debug')
    .summary('Step through a failure in a debugger')
    .description(`Replay the smallest failing run, and pause in your file just before the failing handler runs. Attach
      VS Code or Chrome DevTools to step through it. The replay runs your code outside the grader's sandbox.
      For Rust and Go, Peerlab prints that handler's input, state, and result instead.`)
    .usage('[lab[/task]] [options]')
    .argument(
      '[lab/task]',
      `The lab or task to debug, such as 03-gossip/once. The task defaults to the first one that fails, and the lab to
      the one that "lab check" would use.`,
    )
    .option('--port <number>', 'The port for the debugger, on 127.0.0.1 only; use 0 for any free port', '9229')
    .details({
      examples: {
        'Debug the first failure in your current lab': 'npx peerlab lab debug',
        'Debug one task': 'npx peerlab lab debug 03-gossip/once',
      },
    })
    .action(async (target: string | undefined, { port }: { readonly port: string }) => {
      const { debugLab } = await import('../labs/debug/debug-lab.ts')
      await debugLab(context, target, port)
    })
  lab
    .command('fuzz')
    .summary('Search for a run that breaks your code')
    .description(
      "Search for late, lost, duplicated, or forged messages and for crashes that break your code. The result doesn't affect your grade.",
    )
    .usage('[lab] [options]')
    .argument('[lab]', `The lab to fuzz, such as 03-gossip. ${defaultLabHelp}`)
    .option('--seed <number>', 'Random seed; change it to try different runs', '1')
    .details({ lists: { 'Exit codes': { 0: 'Your code survived every run', 1: 'A run broke your code' } } })
    .action(async (id: string | undefined, { seed }: { readonly seed: string }) => {
      const { breakLab } = await import('../labs/break-lab.ts')
      await breakLab(context, id, seed)
    })

  lab.commandsGroup('Incidents')
  lab
    .command('dashboard')
    .summary("Open an incident's dashboard")
    .description(`Open the alert, graphs, and logs of an incident lab in your browser, or print them as text. Peerlab
      picks a seed for you and saves it, so you see the same incident every time.`)
    .usage('[lab] [options]')
    .argument('[lab]', `An incident lab, such as 16a-late-blocks. ${defaultLabHelp}`)
    .option('--mine', 'Rerun the incident with your current code')
    .option('--seed <number>', 'Show the incident for another seed')
    .option(
      '--save-seed <seed>',
      'Switch this lab to your assigned seed and remember it. Use "new" for a new practice seed.',
    )
    .option(
      '--do <commands>',
      'Mitigate the outage in 16g-on-call, as in --do "restart edge-a at 60" (in seconds)',
      collect,
    )
    .option('--set <name=value>', 'Override a parameter, as in --set conditions=normal', collect)
    .option('--text', 'Print the dashboard instead of opening it. --plain and the next three options imply this.')
    .option('--node <name>', "Print one node's graphs and logs")
    .option('--panel <id>', 'Print every sample of one graph')
    .option(
      '--logs [words...]',
      'Print every log line that contains all of the words. To exclude a word, put a minus sign before it and quote the filter, as in --logs "block -debug".',
    )
    .option('--port <number>', portHelp)
    .option('--no-open', noOpenHelp)
    .details({
      examples: {
        'Investigate an incident': 'npx peerlab lab dashboard 16a-late-blocks',
        'See in the terminal whether your fix works': 'npx peerlab lab dashboard 16a-late-blocks --mine --text',
      },
    })
    .action(async (id: string | undefined, request: DashboardRequest) => {
      const { openDashboard } = await import('../present/open/open-dashboard.ts')
      await openDashboard(context, id, request)
    })
  lab
    .command('postmortem')
    .summary('Read what really happened in an incident')
    .description(
      `Print an account of the real outage that an incident lab models, with sources. It gives away the cause. For
      16g-on-call, it also compares your diagnosis() with what happened in your run.`,
    )
    .usage('[lab]')
    .argument('[lab]', `An incident lab, such as 16a-late-blocks. ${defaultLabHelp}`)
    .action(async (id: string | undefined) => {
      const { showPostmortem } = await import('../labs/show-postmortem.ts')
      await showPostmortem(context, id)
    })

  lab.commandsGroup('Workshop')
  lab
    .command('fetch')
    .suggestFor('get', 'pull', 'download')
    .summary("Get the presenter's own labs, or their fixes")
    .description(`Get the labs of a workshop from the presenter. Run it again to get their fixes. It never replaces a file
      that you've edited. The checks are the presenter's code and run on your computer, so it asks first.`)
    .usage('[options]')
    .option('--session <address>', presenterAddressHelp)
    .option('--yes', "Trust the presenter's code without asking")
    .details({ examples: { "Get the workshop's labs": 'npx peerlab lab fetch --session 192.168.1.5:3030' } })
    .action(async (options: FetchOptions) => {
      const { fetchLabs } = await import('../labs/fetch/fetch-labs.ts')
      await fetchLabs(context, options)
    })
  lab
    .command('submit')
    .suggestFor('hand-in', 'handin')
    .summary('Submit your code to the presenter for a grade')
    .description(`Submit a lab, its helpers, and its challenge to the presenter of a workshop, and print the receipt and
      the score. Only the presenter sees them. You can submit again, and your best version counts.`)
    .usage('[lab] [options]')
    .argument('[lab]', 'The lab to submit, such as 03-gossip (default: the lab you last checked)')
    .option('--session <address>', presenterAddressHelp)
    .option('--name <name>', 'Your name, which you only need to give once')
    .option('--id <id>', 'Your student ID or email address, which identifies you on any computer')
    .option('--correction', 'Replace the name or ID that you submitted under before')
    .option('--someone-else', 'Submit as another person than the last one in this workspace')
    .details({
      examples: {
        'Submit your gossip lab': 'npx peerlab lab submit 03-gossip --session 192.168.1.5:3030 --name "Ada Alder"',
      },
    })
    .action(async (id: string | undefined, options: SubmitOptions) => {
      const { submitLab } = await import('../labs/submit-lab.ts')
      await submitLab(context, id, options)
    })
  lab
    .command('send')
    .summary('Volunteer your code for the projector')
    .description('Send your code for a lab to the presenter of a workshop, who can run it on the projector.')
    .usage('[lab] [options]')
    .argument('[lab]', 'The lab to send, such as 03-gossip (default: the lab you last checked)')
    .option('--session <address>', `${presenterAddressHelp} Use "--session none" to stop sharing.`)
    .option(...nameOption)
    .details({
      examples: { 'Send your gossip lab': 'npx peerlab lab send 03-gossip --session 192.168.1.5:3030 --name Ada' },
    })
    .action(async (id: string | undefined, options: RoomOptions) => {
      const { showInRoom } = await import('../labs/show-in-room.ts')
      await showInRoom(context, id, options)
    })
  lab
    .command('join')
    .summary("Enter your code in the presenter's arena")
    .description(`Enter your code in the presenter's arena, and resend it every time you save. If you stop with Ctrl+C,
      your last version keeps playing.`)
    .usage('[lab] [options]')
    .argument('[lab]', 'A lab that has an arena game, such as 10-swarm (default: the lab you last checked)')
    .option('--session <address>', presenterAddressHelp)
    .option(...nameOption)
    .option('--once', 'Send your code once and exit')
    .details({
      examples: { 'Join the swarm game': 'npx peerlab lab join 10-swarm --session 192.168.1.5:3030 --name Ada' },
    })
    .action(async (id: string | undefined, options: RoomOptions & { readonly once?: boolean }) => {
      const { joinArena } = await import('../labs/show-in-room.ts')
      await joinArena(context, id, options)
    })
  return lab
}
