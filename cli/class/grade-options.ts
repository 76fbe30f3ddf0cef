/** The options of `peerlab class grade`. Every command loads this file, so it has no imports. */

export interface GradeOption {
  readonly flag: string
  readonly help: string
  /** The heading in the help that starts at this option. */
  readonly heading?: string
  /** Set if a class file replaces the flag. It's an example of how the file spells the option. */
  readonly inFile?: string
  /** Set if a later run in the same results directory reuses the option. We save a path as an absolute one. */
  readonly saved?: 'text' | 'path'
  /** Set if the flag can be repeated. */
  readonly collect?: (value: string, previous?: string) => string
}

/** Names and dates can contain commas. */
const collectLines = (value: string, previous?: string): string =>
  previous === undefined ? value : `${previous}\n${value}`

export const gradeOptions = {
  out: {
    heading: 'Grading',
    flag: '--out <dir>',
    help: 'Where to write the results (default: "grades" next to the class file; required for a download)',
  },
  labs: {
    flag: '--labs <ids>',
    help: `Comma-separated labs to grade, such as 03-gossip,discovery (default: every graded lab that students have
      worked on, except 06c-wire)`,
    inFile: 'labs: [03-gossip]',
    saved: 'text',
  },
  extraLabs: {
    flag: '--extra-labs <ids>',
    help: "Comma-separated labs to leave out of the total. They're still graded. If you list every lab, there's no total.",
    inFile: 'weight: 0',
    saved: 'text',
  },
  revision: {
    flag: '--revision <lab=n>',
    help: 'The revision of a lab that students were given, such as 17-full-node=1 (repeat for each lab)',
    inFile: 'revisions: { 16g-on-call: 1 }',
    collect: (value: string, previous?: string): string => (previous === undefined ? value : `${previous},${value}`),
  },
  key: {
    flag: '--key <file>',
    help: 'Also run hidden tests generated from this secret key',
    inFile: 'key: ~/peerlab.key',
    saved: 'path',
  },
  oralExams: {
    flag: '--no-oral-exams',
    help: "Don't prepare oral exams, which takes extra time after the grades are written",
  },
  dryRun: { flag: '--dry-run', help: "Show the submissions, the deadlines, and who is late, but don't grade anything" },
  anyway: {
    flag: '--anyway',
    help: `Continue instead of stopping to ask about ambiguous input. Work that can't be identified counts as not
      submitted.`,
  },
  roster: {
    heading: 'Roster',
    flag: '--roster <file.csv>',
    help: `Your platform's roster export, or a CSV file with an id column. Optional columns: name, email, group,
      extension, handed_in, submission, formerly, seed.`,
    inFile: 'roster: roster.csv',
    saved: 'path',
  },
  columns: {
    flag: '--columns <pairs>',
    help: `Map fields to your roster's column headers, such as "id=Student No,group=Team,03-gossip=Week 3"`,
    inFile: 'columns: { id: Student No }',
    saved: 'text',
  },
  encoding: {
    flag: '--encoding <name>',
    help: "Character encoding to use if the roster isn't Unicode (default: windows-1252)",
    inFile: 'encoding: windows-1250',
    saved: 'text',
  },
  dateOrder: {
    flag: '--date-order <order>',
    help: `How to read an ambiguous date such as 04/12/2026: day-first or month-first (default: inferred from the
      roster's other dates)`,
    inFile: 'dateOrder: day-first',
    saved: 'text',
  },
  replaceGrades: {
    flag: '--replace-grades',
    help: "Overwrite grades in the platform's gradebook export even if Peerlab didn't write them",
  },
  due: {
    heading: 'Deadline',
    flag: '--due <date>',
    help: 'The deadline, such as 2026-11-30T18:00+01:00. A date with no time, or with 23:59, means the end of that day.',
    inFile: 'due: 2027-02-08',
    saved: 'text',
  },
  timeZone: {
    flag: '--time-zone <name>',
    help: "Time zone for times that don't specify one, such as Europe/Berlin (default: UTC)",
    inFile: 'timeZone: Europe/Berlin',
    saved: 'text',
  },
  late: {
    flag: '--late <rate>',
    help: 'Late penalty per day or hour, such as 10%/day. Partial days and hours are rounded up.',
    inFile: 'late: { rate: 10%/day }',
    saved: 'text',
  },
  lateMax: {
    flag: '--late-max <percent>',
    help: 'Maximum late penalty, such as 50% (default: 100%)',
    inFile: 'late: { rate: 10%/day, max: 50% }',
    saved: 'text',
  },
  asOf: { flag: '--as-of <date>', help: 'Decide which deadlines have passed as if it were this date (default: now)' },
  resetTimes: {
    flag: '--reset-times <which>',
    help: `Forget the stored times of the code in the downloads, for an assignment (week-3), a lab, or one student
      (week-3:s1042)`,
    collect: collectLines,
  },
  setTime: {
    flag: '--set-time <id=date>',
    help: 'Set the time of a stored upload, by its ID in index.html (repeat for each upload)',
    collect: collectLines,
  },
  jobs: { heading: 'Other', flag: '--jobs <n>', help: 'Number of parallel jobs (default: one per CPU core)' },
  shard: {
    flag: '--shard <i/n>',
    help: 'Grade only shard i of n, such as 2/5. Combine the results with "npx peerlab class merge".',
  },
} as const satisfies Record<string, GradeOption>

type Options = typeof gradeOptions
export type OptionName = keyof Options
type NamesWith<Fields> = { [Name in OptionName]: Options[Name] extends Fields ? Name : never }[OptionName]

export type ClassFileOption = NamesWith<{ inFile: string }>

/** The options as the instructor typed them. `submissions` is the path of a class file or of a download. */
export type GradingRequest = { readonly submissions: string } & {
  readonly [Name in OptionName]?: Name extends NamesWith<{ flag: `${string}>` }> ? string : boolean
}

/** The options that a later run reuses. This is stored as JSON, so their names must not change. */
export type SavedOptions = Pick<GradingRequest, 'submissions' | NamesWith<{ saved: string }>>

export const gradeOptionList = Object.entries(gradeOptions) as readonly (readonly [OptionName, GradeOption])[]

/** Returns an option's flag without its placeholder, such as `--late-max` for `lateMax`. */
export function toFlag(name: OptionName): string {
  return gradeOptions[name].flag.split(' ')[0]!
}
