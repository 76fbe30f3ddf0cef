import { UsageError } from '../shared/failure.ts'
import type { Context } from '../shared/context.ts'
import type { NewClassRequest } from '../setup/student-repo/new-class.ts'
import type { AnswerRequest } from '../class/answer-question.ts'
import type { InitRequest } from '../class/class-file/init-class.ts'
import type { SeedsRequest } from '../class/list-seeds.ts'
import type { MergeRequest } from '../class/merge-classes.ts'
import type { RegradeRequest } from '../class/regrade-class.ts'
import { gradeOptionList, gradeOptions, type GradingRequest } from '../class/grade-options.ts'
import type { SetGradeRequest } from '../class/set-grade.ts'
import type { WithdrawRequest } from '../class/withdraw.ts'
import { Command } from '../shared/help/command.ts'
import { allowSolutionsOption, interruptedHelp, jobsHelp } from './common.ts'

const resultsHelp = 'The results directory from "peerlab class grade"'
const resultsOption = [
  '--out <dir>',
  `${resultsHelp}, or its class file (default: ./class.yaml, ./marks, the current directory, ./grades, or the only subdirectory with results)`,
] as const

export function classCommand(context: Context): Command {
  const group = new Command('class')
    .summary('Set up and grade a class (for autograders, see "export")')
    .description(`Run a class, from creating the student repository to producing a gradebook. See docs/class.md for a
      walkthrough.`)
    .usage('<command> [options]')
  group.addCommand(newCommand(context))
  group.addCommand(initCommand(context))
  group.addCommand(seedsCommand(context))
  group.addCommand(gradeCommand(context))
  group.addCommand(answerCommand(context))
  group.addCommand(setCommand(context))
  group.addCommand(withdrawCommand(context))
  group.addCommand(restoreCommand(context))
  group.addCommand(regradeCommand(context))
  group.addCommand(mergeCommand(context))
  return group
}

function gradeCommand(context: Context): Command {
  const command = new Command('grade')
    .summary("Grade a class's submissions")
    .description(`Grade the assignments in a class file, and write a gradebook with the weighted grade so far, an HTML
      summary, and a report for each student. You can also grade a single download, with options instead of the file.`)
    .usage('[class.yaml | submissions] [options]')
    .argument(
      '[submissions]',
      `A class file from "peerlab class init" (default: ./class.yaml), or a directory or ZIP file of submissions, as
      downloaded from your learning platform. See docs/class.md for instructions for each platform.`,
    )
  for (const [, { heading, flag, help, collect }] of gradeOptionList) {
    if (heading !== undefined) command.optionsGroup(heading)
    if (collect === undefined) command.option(flag, help)
    else command.option(flag, help, collect)
  }
  return command
    .details({
      notes: [
        `It's safe to interrupt grading, because a rerun skips work that has been graded and hasn't changed. Of a
        student's versions of a lab, the one with the most points after late penalties counts.`,
        `A class file replaces the options for the labs, key, roster, and deadline. Without one, a rerun with the same
        --out directory reuses those options. To clear a saved option, set it to "none", as in "--due none". For another
        download, repeat --roster, --key, --due, and --late.`,
        `Without a class file, the results add up all labs without weights. A run with a new lab and deadline adds an
        assignment, and its changes to earlier labs count as resubmissions. Without a roster, each directory, ZIP file,
        or source file in the download is a student.`,
        `With --key, such a run also writes exam sheets on each student's last two labs to oral-exams.html, and their keys to
        oral-answers.html, for you to grade by hand. A new lab gives the student a new sheet, whose key also lists the
        earlier answers. "peerlab class withdraw" deletes a sheet along with its work.`,
      ],
      lists: {
        'Exit codes': {
          0: 'Grading finished, even if some students failed tasks',
          1: 'Peerlab needs an answer from you before it can assign every grade',
          2: 'Invalid usage',
          3: "Some or all submissions couldn't be graded on this machine",
          130: interruptedHelp,
        },
      },
      examples: {
        'Grade the term so far': 'npx peerlab class grade ~/p2p-class/class.yaml',
        'Grade one download, including the hidden tests':
          'npx peerlab class grade submissions --key ~/peerlab.key --out grades',
        'Deduct 10% per day for late work, up to 50%':
          'npx peerlab class grade submissions --key ~/peerlab.key --out grades ' +
          '--roster roster.csv --due 2026-11-30T18:00+01:00 --late 10%/day --late-max 50%',
      },
    })
    .action(async (path: string | undefined, options: Omit<GradingRequest, 'submissions'>) => {
      const { gradeClass } = await import('../class/grade-class.ts')
      const { planGrading } = await import('../class/plan-grading.ts')
      const { defaultClassFile } = await import('../class/class-file/find-class-file.ts')
      const submissions = path ?? defaultClassFile
      const onStart = (count: number): void =>
        context.err.line(`Running the public tests to choose which files to grade (lab submissions: ${count}).`)
      await gradeClass(context, await planGrading({ ...options, submissions }, Date.now(), { onStart }))
    })
}

function initCommand(context: Context): Command {
  return new Command('init')
    .summary("Write a class file that lists the term's assignments")
    .description(`Write a commented class.yaml, which tells "peerlab class grade" about your roster, assignments,
      deadlines, and weights.`)
    .usage('[dir] [options]')
    .argument('[dir]', 'A private directory outside the student repository (default: the current directory)')
    .option(
      '--from <results>',
      'Describe the class in this results directory, so that you can continue it with the file',
    )
    .details({
      examples: {
        'Start a term': 'npx peerlab class init ~/p2p-class',
        'Continue a class that you graded with options': 'npx peerlab class init ~/p2p-class --from grades',
      },
    })
    .action(async (path: string | undefined, options: Omit<InitRequest, 'path'>) => {
      const { initClass } = await import('../class/class-file/init-class.ts')
      initClass(context, { ...options, path: path ?? '.' })
    })
}

function newCommand(context: Context): Command {
  return new Command('new')
    .summary('Create or update the student repository')
    .description(`Create or update a Git repository for your students. It contains the course without the answers, the reference
      solutions, the known-wrong solutions, Peerlab's own tests, or its Git history.`)
    .usage('<dir> --key <file> [options]')
    .argument('<dir>', 'A new or empty directory, or an existing student repository to update')
    .option(
      '--key <file>',
      `The secret key for hidden tests (required). For a new repository, Peerlab creates the file if it doesn't exist.
      It never changes an existing key.`,
    )
    .option(
      '--labs <ids>',
      `Comma-separated labs to include or add, such as 03-gossip,discovery (default: every lab for a new repository, and
      no additional labs for an update)`,
    )
    .option('--answers', "End each task's hints with its answer, now and in later updates")
    .option('--no-answers', 'Leave the answers and their code out of the hints (the default for a new repository)')
    .option(
      '--agents-md',
      "Add an AGENTS.md that asks coding assistants to tutor (the default, unless you've removed it)",
    )
    .option('--no-agents-md', 'Leave out AGENTS.md, now and in later updates')
    .option(...allowSolutionsOption)
    .details({
      notes: [
        `Students can read the engine and the built-in protocols, so the repository's README lists the ones that
        resemble a lab solution. If a file from your own module would give away a solution, Peerlab writes nothing and
        exits with 1.`,
        `To add a lab or distribute a Peerlab update, rerun the command on the same directory. Peerlab keeps your edits
        and commits its own changes, so you only have to push. It never removes a lab or changes the files that students
        edit.`,
      ],
      examples: {
        'Create a repository with one lab':
          'npx peerlab class new ~/p2p-course --key ~/peerlab.key --labs 02-discovery',
        'Add the next lab later': 'npx peerlab class new ~/p2p-course --key ~/peerlab.key --labs 03-gossip',
      },
    })
    .action(async (folder: string, options: Omit<NewClassRequest, 'folder'>) => {
      const { createOrUpdateClass } = await import('../setup/student-repo/new-class.ts')
      createOrUpdateClass(context, { ...options, folder })
    })
}

function answerCommand(context: Context): Command {
  return new Command('answer')
    .summary('Answer a question about a grade')
    .description(`Answer one of the questions that "peerlab class grade" ends with, and update the results. The question
      only comes back if its facts change.`)
    .usage('<question> <answer> [students...] [options]')
    .argument('<question>', "The question's ID, from the command under it")
    .argument(
      '<answer>',
      `"keep" if it's right as it is, "replace" to overwrite an entry on the platform with Peerlab's grade, or "none" to
      take back "keep"`,
    )
    .argument('[students...]', 'The IDs or names of the students to answer for (default: everyone in the question)')
    .option(...resultsOption)
    .details({
      examples: { 'Keep a grade as it is': 'npx peerlab class answer 3f9a01c2 keep --out ~/p2p-class/class.yaml' },
    })
    .action(async (question: string, answer: string, students: string[], options: Pick<AnswerRequest, 'out'>) => {
      const { answerQuestion } = await import('../class/answer-question.ts')
      await answerQuestion(context, { ...options, question, answer, students })
    })
}

function setCommand(context: Context): Command {
  return new Command('set')
    .summary("Override one student's grade for a lab")
    .description("Set one student's grade for a lab manually. The manual grade is kept when you grade the class again.")
    .usage('<student> <lab> <points> --why <reason> [options]')
    .argument('<student>', 'An ID from the roster, or a name that matches only one student')
    .argument('<lab>', 'A lab, such as 03-gossip or gossip, or an assignment in the class file, such as midterm')
    .argument('<points>', 'The points to award (out of 100 for an exam), or "none" to restore the automatic grade')
    .option(
      '--why <reason>',
      `The reason, which appears in the student's report (required unless the points are "none")`,
    )
    .option(...resultsOption)
    .details({
      examples: {
        'Award 85 points':
          'npx peerlab class set anna 03-gossip 85 --why "Shown in person" --out ~/p2p-class/class.yaml',
      },
    })
    .action(async (student: string, lab: string, points: string, options: Pick<SetGradeRequest, 'why' | 'out'>) => {
      const { setManualGrade } = await import('../class/set-grade.ts')
      await setManualGrade(context, { ...options, student, lab, points })
    })
}

function withdrawCommand(context: Context): Command {
  return new Command('withdraw')
    .summary("Delete a student's stored work so that it no longer counts")
    .description(`Delete a student's stored work so that it no longer counts. A group's submission is withdrawn for all
      of its members. Manual grades aren't affected. Peerlab backs up the class first, and prints how to restore it.`)
    .usage('<student> [lab] [options]')
    .argument('<student>', "A student's ID or name, or the name of a submission")
    .argument('[lab]', 'The lab or assignment to withdraw, such as 03-gossip (default: every lab)')
    .option(
      '--upload <id>',
      'Delete only this upload, by its ID under "Stored uploads" in index.html (default: every upload)',
      (id: string, previous: string | undefined) => {
        if (previous === undefined) return id
        throw new UsageError('--upload takes only one ID.', 'Run the command once for each upload.')
      },
    )
    .option(...resultsOption)
    .details({
      examples: {
        'Withdraw one wrong upload': 'npx peerlab class withdraw anna --upload 3f9a01c2 --out ~/p2p-class/class.yaml',
        "Withdraw every version of Anna's gossip lab":
          'npx peerlab class withdraw anna 03-gossip --out ~/p2p-class/class.yaml',
      },
    })
    .action(async (student: string, lab: string | undefined, options: Pick<WithdrawRequest, 'upload' | 'out'>) => {
      const { withdraw } = await import('../class/withdraw.ts')
      await withdraw(context, { ...options, student, lab })
    })
}

function restoreCommand(context: Context): Command {
  return new Command('restore')
    .summary('Undo a withdrawal by restoring its backup')
    .description(`Restore a class from a backup, and rewrite its gradebooks and reports. This takes back every change
      since the backup, including manual grades and new uploads, so Peerlab backs up the current class first. It lists
      what it took back, with the commands to enter it again.`)
    .usage('<backup>')
    .argument('<backup>', 'A directory under backups/ in the results directory, as "peerlab class withdraw" prints it')
    .details({
      examples: {
        'Undo the first withdrawal': 'npx peerlab class restore ~/p2p-class/grades/backups/before-withdraw-1',
      },
    })
    .action(async (backup: string) => {
      const { restore } = await import('../class/restore.ts')
      await restore(context, backup)
    })
}

function seedsCommand(context: Context): Command {
  return new Command('seeds')
    .summary("List each student's seed for the on-call lab")
    .description(`Print each student's assigned seed for 16g-on-call as CSV. With the same roster, "peerlab class grade"
      accepts no other seed. To choose a student's seed yourself, add a seed column to the roster.`)
    .usage('<roster> [options]')
    .argument('<roster>', "Your platform's roster export, or a CSV file with an id column")
    .option('--columns <pairs>', `Map fields to your roster's column headers, such as "id=Student No"`)
    .option(gradeOptions.encoding.flag, gradeOptions.encoding.help)
    .details({ examples: { 'Save the list for your students': 'npx peerlab class seeds roster.csv > seeds.csv' } })
    .action(async (roster: string, options: SeedsRequest) => {
      const { listSeeds } = await import('../class/list-seeds.ts')
      listSeeds(context, roster, options)
    })
}

function regradeCommand(context: Context): Command {
  return new Command('regrade')
    .summary('Regrade one task for every student')
    .description('Regrade one task for every student, using the stored submissions, and show which grades changed.')
    .usage('--task <id> [options]')
    .argument('[dir]', 'Same as --out')
    .option(...resultsOption)
    .option('--task <id>', "The task to regrade, as named in its lab's manifest (required)")
    .option('--lab <id>', 'The lab that the task belongs to, if several labs have a task with that ID')
    .option('--key <file>', "The secret key that you graded the class with, if any (default: the class file's)")
    .option('--jobs <n>', jobsHelp)
    .details({
      examples: {
        'Regrade one task of the swarm lab': 'npx peerlab class regrade --task partners --out ~/p2p-class/class.yaml',
      },
    })
    .action(
      async (
        dir: string | undefined,
        { out, ...options }: Omit<RegradeRequest, 'folder'> & { readonly out?: string },
      ) => {
        if (dir !== undefined && out !== undefined)
          throw new UsageError(`Got two results directories, "${dir}" and "${out}".`, 'Keep only the one after --out.')
        const { regradeClass } = await import('../class/regrade-class.ts')
        await regradeClass(context, { ...options, folder: out ?? dir })
      },
    )
}

function mergeCommand(context: Context): Command {
  return new Command('merge')
    .summary("Combine shards, or add assistants' manual grades")
    .description(`Combine the results of "peerlab class grade --shard", or add the manual grades and exam sheets from
      copies of a class's results. If manual grades conflict, Peerlab changes nothing, prints the commands that settle them,
      and exits with 1.`)
    .usage('<dir...> --out <dir> [options]')
    .argument('<dir...>', "Each shard's results directory, or each copy's class file")
    .option('--out <dir>', 'A new directory, or the results or class file to add to (required)')
    .option(gradeOptions.replaceGrades.flag, gradeOptions.replaceGrades.help)
    .details({
      examples: {
        'Combine two shards': 'npx peerlab class merge shard-1 shard-2 --out grades',
        "Add an assistant's manual grades to yours":
          'npx peerlab class merge ~/ben/class.yaml --out ~/p2p-class/class.yaml',
      },
    })
    .action(async (folders: readonly string[], options: Omit<MergeRequest, 'folders'>) => {
      const { mergeClasses } = await import('../class/merge-classes.ts')
      await mergeClasses(context, { ...options, folders })
    })
}
