import { Command } from 'commander'
import type { Context } from '../context.ts'
import type { NewClassRequest } from '../class/new-class.ts'
import type { MergeRequest } from '../class/merge-classes.ts'
import type { RegradeRequest } from '../class/regrade-class.ts'
import type { GradingRequest } from '../class/remembered.ts'
import type { SetMarkRequest } from '../class/set-mark.ts'

const replaceGradesHelp = "replace grades on the platform that Peerlab didn't write"

export function classCommand(context: Context): Command {
  const group = new Command('class').description('for instructors: from a roster to a gradebook')
  group.addCommand(newCommand(context))
  group.addCommand(gradeCommand(context))
  group.addCommand(setCommand(context))
  group.addCommand(withdrawCommand(context))
  group.addCommand(regradeCommand(context))
  group.addCommand(mergeCommand(context))
  return group
}

function gradeCommand(context: Context): Command {
  return new Command('grade')
    .description('judge all submissions of a class, on all cores')
    .usage('<submissions> --out <folder> [options]')
    .argument('<submissions>', "your platform's download, as a folder or a ZIP archive")
    .option('--out <folder>', 'the folder for reports, gradebook and page; if some are already judged, it continues')
    .option('--labs <ids>', 'these labs: 03-gossip,discovery; default: all graded labs for which there is changed work')
    .option('--key <file>', 'also judge in hidden networks, made from this key')
    .option(
      '--roster <file.csv>',
      "the students: your platform's export, or a CSV file with id and optionally name, email, group, extension, handed_in, submission",
    )
    .option(
      '--columns <pairs>',
      'what columns of the roster mean, if their names are not clear: "id=Student No,group=Team,03-gossip=Week 3"',
    )
    .option('--encoding <name>', 'the encoding of the roster, if it is not Unicode; default: windows-1252')
    .option('--time-zone <name>', 'for times without one: Europe/Berlin; default: UTC')
    .option(
      '--date-order <order>',
      'day-first or month-first: what 04/12/2026 means, if no other date in the roster shows it',
    )
    .option('--dry-run', 'only show whose work was found')
    .option('--anyway', 'ask no questions: unclear work counts as not handed in')
    .option('--replace-grades', replaceGradesHelp)
    .option('--due <moment>', 'when the work was due: 2026-11-30T18:00+01:00; a date alone means its end, in UTC')
    .option('--late <rule>', 'the deduction for each day or hour that has begun: 10%/day')
    .option('--late-max <share>', 'the largest deduction: 50%')
    .option('--jobs <n>', 'how many are judged at a time; default: as many as this computer can')
    .option('--shard <i/n>', 'judge only this part of the submissions: 2/5 is the second of five')
    .addHelpText(
      'after',
      `
Before it judges, it says whose work it found. It reads the downloads of learning platforms directly; docs/class.md has
a recipe for each.
If you start it again, it only judges changed work, and keeps the options of the last run; --due none, for example, removes one.
Work from earlier downloads stays until a newer version replaces it. Each run lists the grades that changed.

Exit codes: 1 if it has a question, and some students get no mark until you answer; 3 if something could not be judged on
this machine; 130 if stopped by Ctrl+C. A failed task is not an error.

${context.out.bold('Examples:')}
  npx peerlab class grade submissions --key ~/peerlab.key --out marks
  npx peerlab class grade submissions --key ~/peerlab.key --out marks --roster roster.csv --due 2026-11-30T18:00+01:00 --late 10%/day --late-max 50%`,
    )
    .action(async (submissions: string, options: Omit<GradingRequest, 'submissions'>) => {
      const { gradeClass } = await import('../class/grade-class.ts')
      const { readGrading } = await import('../class/read-grading.ts')
      await gradeClass(context, readGrading({ ...options, submissions }))
    })
}

function newCommand(context: Context): Command {
  return new Command('new')
    .description('create or update the student repository: the course without solutions')
    .usage('<folder> --key <file> [options]')
    .argument('<folder>', 'a new or empty directory, or an existing student repository to update')
    .option('--key <file>', 'the key of the hidden networks; created if it does not exist, and never changed')
    .option(
      '--labs <ids>',
      'the labs to include or add, such as 03-gossip,discovery; default: all, or none added in an update',
    )
    .addHelpText(
      'after',
      `
It does not contain the solutions, the known mistakes, the tests and the history. Students can read the engine and the protocols
in the decks: the README says which of them resemble a solution.

Run it again on the same directory to add a lab or to pass on a Peerlab update. It keeps your own edits and commits its
changes, so you only have to push. It never removes a lab or changes the files that students edit.

${context.out.bold('Examples:')}
  npx peerlab class new ~/p2p-course --key ~/peerlab.key --labs 02-discovery
  npx peerlab class new ~/p2p-course --key ~/peerlab.key --labs 03-gossip`,
    )
    .action(async (folder: string, options: Omit<NewClassRequest, 'folder'>) => {
      const { newClass } = await import('../class/new-class.ts')
      newClass(context, { ...options, folder })
    })
}

function setCommand(context: Context): Command {
  return new Command('set')
    .description('set one mark by hand; it stays when you grade the class again')
    .usage('<student> <lab> <points> --why <reason>')
    .argument('<student>', 'an id from the roster, or a name that only one student has')
    .argument('<lab>', '03-gossip, or gossip')
    .argument('<points>', 'the points for the lab; "none" brings back the judged points')
    .option('--why <reason>', 'for the report, which the student reads')
    .option('--out <folder>', 'the --out of "class grade"; default: marks')
    .addHelpText(
      'after',
      `
${context.out.bold('Example:')}
  npx peerlab class set anna 03-gossip 85 --why "shown to me in the lab"`,
    )
    .action(async (student: string, lab: string, points: string, options: Pick<SetMarkRequest, 'why' | 'out'>) => {
      const { setMark } = await import('../class/set-mark.ts')
      setMark(context, { ...options, student, lab, points })
    })
}

function withdrawCommand(context: Context): Command {
  return new Command('withdraw')
    .description("delete a student's stored work so that it no longer counts")
    .usage('<student> [lab] [options]')
    .argument('<student>', "a student's id or name, or the name of a submission")
    .argument('[lab]', 'the lab to withdraw, such as 03-gossip; default: every lab')
    .option('--out <folder>', 'the --out of "class grade"; default: marks')
    .addHelpText(
      'after',
      `
A group's submission is withdrawn for all of its members. Manual grades stay.

${context.out.bold('Example:')}
  npx peerlab class withdraw anna 03-gossip`,
    )
    .action(async (student: string, lab: string | undefined, options: { readonly out?: string }) => {
      const { withdraw } = await import('../class/withdraw.ts')
      withdraw(context, { ...options, student, lab })
    })
}

function regradeCommand(context: Context): Command {
  return new Command('regrade')
    .description('judge one task again for all students, and show the changes')
    .usage('<folder> --task <id> [options]')
    .argument('<folder>', 'the --out of "class grade"; the submissions are kept in it')
    .option('--task <id>', 'the id of the task, from the manifest of its lab')
    .option('--lab <id>', 'the lab, if several have this task')
    .option('--key <file>', 'the key with which the class was graded')
    .option('--jobs <n>', 'how many are judged at a time; default: as many as this computer can')
    .action(async (folder: string, options: Omit<RegradeRequest, 'folder'>) => {
      const { regradeClass } = await import('../class/regrade-class.ts')
      await regradeClass(context, { ...options, folder })
    })
}

function mergeCommand(context: Context): Command {
  return new Command('merge')
    .description('merge shards into one class')
    .usage('<folder...> --out <folder>')
    .argument('<folder...>', 'the --out folders of the shards')
    .option('--out <folder>', 'the folder for the whole class')
    .option('--replace-grades', replaceGradesHelp)
    .action(async (folders: readonly string[], options: Omit<MergeRequest, 'folders'>) => {
      const { mergeClasses } = await import('../class/merge-classes.ts')
      mergeClasses(context, { ...options, folders })
    })
}
