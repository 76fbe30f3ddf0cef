import { Command } from 'commander'
import type { Context } from '../context.ts'
import type { RoomOptions } from '../labs/room.ts'

const roomOption = ['--room <address>', 'tell the room which tasks pass: the address that the leader shows'] as const
const nameOption = [
  '--name <name>',
  'the name shown with files that you send (default: a number); progress is anonymous',
] as const

export function labCommand(context: Context): Command {
  const lab = new Command('lab').description('work on the labs: see them, check your code, get hints')
  lab
    .command('list')
    .description('list the labs, and how far you are')
    .action(async () => {
      const { listLabs } = await import('../labs/list-labs.ts')
      listLabs(context)
    })
  lab
    .command('next')
    .description('say which lab is next, what to read and which file to edit')
    .action(async () => {
      const { showNext } = await import('../labs/show-next.ts')
      showNext(context)
    })
  lab
    .command('watch')
    .description('check your code each time you save it, one failing task at a time')
    .argument('[lab]', 'the id of a lab; without it, that of the folder, the last or the next one')
    .option(...roomOption)
    .option(...nameOption)
    .action(async (id: string | undefined, options: RoomOptions) => {
      const { watchLab } = await import('../labs/watch-lab.ts')
      await watchLab(context, id, false, options)
    })
  lab
    .command('check')
    .description('check your code once: exit code 0 when all passes, 1 otherwise')
    .argument('[lab]', 'the id of a lab; without it, that of the folder, the last or the next one')
    .option(...roomOption)
    .option(...nameOption)
    .action(async (id: string | undefined, options: RoomOptions) => {
      const { watchLab } = await import('../labs/watch-lab.ts')
      await watchLab(context, id, true, options)
    })
  lab
    .command('show')
    .description('hand your file to the leader, who can run it on the projector')
    .argument('[lab]', 'the id of a lab; without it, the one that you checked last')
    .option('--room <address>', 'the address that the leader shows; it is remembered for the day. "none" forgets it')
    .option(...nameOption)
    .action(async (id: string | undefined, options: RoomOptions) => {
      const { showInRoom } = await import('../labs/show-in-room.ts')
      await showInRoom(context, id, options)
    })
  lab
    .command('join')
    .description('let your file play in the leader’s arena, and again after each save')
    .argument('[lab]', 'the id of a lab with a game; without it, the one that you checked last')
    .option('--room <address>', 'the address that the leader shows; it is remembered for the day')
    .option(...nameOption)
    .option('--once', 'send it once, and end')
    .action(async (id: string | undefined, options: RoomOptions & { readonly once?: boolean }) => {
      const { joinArena } = await import('../labs/show-in-room.ts')
      await joinArena(context, id, options)
    })
  lab
    .command('hint')
    .description('show one more hint for the task at hand')
    .argument('[lab]', 'the id of a lab; without it, that of the folder, the last or the next one')
    .option('--task <id>', 'for this task instead')
    .action(async (id: string | undefined, { task }: { readonly task?: string }) => {
      const { showHint } = await import('../labs/show-hint.ts')
      showHint(context, id, task)
    })
  lab
    .command('reset')
    .description('put the starter files back; what was there is kept as a backup')
    .argument('<lab>', 'the id of a lab')
    .action(async (id: string) => {
      const { resetLab } = await import('../labs/reset-lab.ts')
      resetLab(context, id)
    })
  lab
    .command('solution')
    .description('print the reference solution')
    .argument('<lab>', 'the id of a lab')
    .option('--beside', 'in two columns, beside your own file')
    .action(async (id: string, { beside = false }: { readonly beside?: boolean }) => {
      const { showSolution } = await import('../labs/show-solution.ts')
      showSolution(context, id, beside)
    })
  lab
    .command('break')
    .description('let a fuzzer look for messages that break your code; it costs no points')
    .argument('[lab]', 'the id of a lab; without it, the next one')
    .option('--seed <number>', 'other messages', '1')
    .action(async (id: string | undefined, { seed }: { readonly seed: string }) => {
      const { breakLab } = await import('../labs/break-lab.ts')
      await breakLab(context, id, seed)
    })
  lab
    .command('questions')
    .description('ask about a run of your own code')
    .argument('[lab]', 'the id of a lab; without it, that of the folder, the last or the next one')
    .action(async (id: string | undefined) => {
      const { askQuestions } = await import('../labs/ask-questions.ts')
      await askQuestions(context, id)
    })
  return lab
}
