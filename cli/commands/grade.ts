import type { Context } from '../shared/context.ts'
import type { GradeOptions } from '../labs/grade-labs.ts'
import { Command } from '../shared/help/command.ts'
import { hiddenTestsHelp, revisionOption } from './common.ts'

export function gradeCommand(context: Context): Command {
  return new Command('grade')
    .summary("Grade one student's labs")
    .description(`Grade one student's labs and print the score for each task, or write a report for a grading platform.
      If you name no lab, it prints the first failure of each started lab, and then a scorecard.
      To grade a whole class, use "npx peerlab class grade" instead. See docs/grading.md for how the grader works.`)
    .usage('[labs...] [options]')
    .argument('[labs...]', 'The labs to grade, such as 03-gossip (default: every required lab)')
    .optionsGroup('Grading')
    .option('--submission <path>', "The directory or ZIP file to search for the lab's files (default: labs/)")
    .option('--key <file>', hiddenTestsHelp)
    .option(
      '--student <id>',
      "Require this student's assigned seed in 16g-on-call (default: the platform's student, if any)",
    )
    .option(...revisionOption)
    .option('--questions', "Also generate questions about a run of the student's code, with their answers")
    .optionsGroup('Output')
    .option('--json', 'Print the results as a JSON array with one entry per lab')
    .option('--format <name>', 'Write a report in one of the formats below')
    .option('--out <path>', "The file or directory for that report (default: the format's usual location)")
    .details({
      lists: {
        Formats: {
          classroom50: 'Written to ./result.json',
          gradescope: 'Written to /autograder/results/results.json',
          prairielearn: 'Written to /grade/results/results.json',
          exercism: 'Written to ./results.json',
          'github-classroom, junit, csv': 'Printed to stdout',
        },
        'JSON fields': {
          'lab, title': "The lab's ID and title",
          'score, max': 'Points earned and points available',
          tasks: `A list of {id, title, tier, status, score, max, seconds}. A task that didn't pass can also have
            {message, seed, replay, isHidden}. The replay is always the full link, even if the message uses a short name
            for it. A failure in a hidden test has no seed or replay.`,
          unexpected: "Tasks that were checked but aren't in the lab's manifest, and so earn no points",
          measured: 'Efficiency metrics from the tasks that passed',
          output: "The first lines that the student's code printed in the public tests",
          questions: 'The questions and their answers, present only with --questions',
          isolation: "Which sandbox protections separated the student's code from the grader",
          terms: 'The grader version and the tests that were used',
          'gradedAt, seconds': 'When grading finished and how long it took',
        },
        'Task statuses': {
          passed: 'The code passed every check',
          failed: 'The code behaved incorrectly',
          'timed-out': "The code didn't return in time",
          crashed: "The code threw an error, ended its process, or couldn't be loaded",
          missing: 'A required file or export is missing',
        },
        'Exit codes': {
          0: 'All tasks passed, or a report was written in a format other than junit (regardless of the score)',
          1: "At least one task didn't pass, or it isn't clear which files to grade",
        },
      },
      examples: {
        'Grade all of your own labs': 'npx peerlab grade',
        "Grade a student's gossip lab and print JSON": 'npx peerlab grade 03-gossip --submission path/to/ada --json',
        'Write a JUnit report for CI': 'npx peerlab grade --format junit --out report.xml',
      },
    })
    .action(async (labs: readonly string[], options: GradeOptions) => {
      const { gradeLabs } = await import('../labs/grade-labs.ts')
      await gradeLabs(context, labs, options)
    })
}
