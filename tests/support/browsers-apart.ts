import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** The long ones, with about as many seconds as each takes. Any other takes about one. */
const seconds: { readonly [file: string]: number } = {
  'attacks/arena': 45,
  'attacks/attacks': 40,
  'attacks/submissions': 26,
  'browser/compare': 10,
  'browser/crawl': 70,
  'browser/demo': 18,
  'browser/lab-slide': 20,
  'browser/room': 10,
  'browser/stage': 18,
  'cli/class/breakdown': 10,
  'cli/class/docs': 15,
  'cli/class/new': 15,
  'cli/grading/grader': 22,
  'cli/live/command': 10,
  'cli/sweep-run': 12,
  'course/even-labs': 60,
  'course/odd-labs': 95,
  'decks/05-eclipse': 10,
  'engine/scenarios/every-scenario': 20,
  'engine/scenarios/expected': 40,
  'engine/scenarios/known-runs': 15,
  'judging/fuzz': 11,
  'judging/hidden-draws': 20,
  'package/every-npm': 30,
  'package/installed': 125,
  'platforms/grading': 20,
  'released/released': 13,
  'repository/new-module': 10,
  'slides/every-slide': 130,
  'slides/export': 25,
  'slides/keys': 16,
  'slides/playground': 28,
  'slides/practice': 25,
  'slides/read': 15,
}

const secondsOf = ({ moduleId }: TestSpecification): number =>
  seconds[/tests\/(.*)\.test\.ts$/.exec(moduleId)?.[1] ?? ''] ?? 1

export const needsBrowser = (file: string): boolean => /tests\/(?:browser|slides)\/[^/]*$/.test(file)

/**
 * The longest files come first, so that no processor is idle while the last one runs, and the browser tests begin one after
 * the other: two browsers at once, which draw without a graphics card, take three times as long. The files of a project stay
 * together, because each change of the project starts a new process.
 */
export class BrowsersApart extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const longestFirst = (await super.sort(files)).sort((a, b) => secondsOf(b) - secondsOf(a))
    return [...Map.groupBy(longestFirst, ({ project }) => project).values()].flatMap(inTurns)
  }
}

/** In the order in which they would begin if one processor had the browsers, and a second one all other files. */
function inTurns(files: readonly TestSpecification[]): TestSpecification[] {
  const begins = new Map<TestSpecification, number>()
  for (const row of Map.groupBy(files, ({ moduleId }) => needsBrowser(moduleId)).values()) {
    let time = 0
    for (const file of row) {
      begins.set(file, time)
      time += secondsOf(file)
    }
  }
  return files.toSorted((a, b) => begins.get(a)! - begins.get(b)!)
}
