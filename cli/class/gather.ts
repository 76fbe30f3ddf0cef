import { WrongUse, type Failure } from '../shared/failure.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { accountOf } from './account.ts'
import type { ClassTerms } from './marks/class-terms.ts'
import { countLabs } from './counted-labs.ts'
import { doubtOf } from './doubts.ts'
import type { Facts, GatheredTerms } from './facts.ts'
import { carryOver, type CarriedOver } from './history/carry-over.ts'
import type { StoredClass } from './history/history.ts'
import { countedHandIns } from './history/stored-class.ts'
import { marksOf, type Marks } from './marks/marks.ts'
import { hasOffset, type DayOrder } from './roster/moments.ts'
import type { Roster } from './roster/roster.ts'
import { findSubmissions, matchPeople, type Submission } from './submissions/find-submissions.ts'
import type { HandIn } from './submissions/hand-in.ts'
import { readHandIns } from './submissions/read-hand-ins.ts'
import { platformTimeProblems, withPlatformTime } from './submissions/submission-times.ts'
import { checkTimeProblems } from './time-problems.ts'

/** A class before it is judged: what was handed in, and by whom. */
export interface Gathered extends GatheredTerms {
  /** The work that counts, from this download or an earlier one. */
  readonly handIns: readonly HandIn[]
  /** The stored class with this download added to it. */
  readonly carried: CarriedOver<GatheredTerms>
  /** Who was matched, as sentences. */
  readonly account: readonly string[]
  /** The labs that count. */
  readonly manifests: readonly Manifest[]
  /** As they will be: who has which submission, and how late it is. Without points. */
  readonly marks: Marks
  /** Why it should not be judged like this. */
  readonly doubt: Failure | undefined
}

export interface GatheringOptions extends Pick<ClassTerms, 'due' | 'late' | 'anyway'> {
  readonly manifests: readonly Manifest[]
  /** Somebody has said which labs count. Otherwise those without any work do not. */
  readonly isNamed: boolean
  readonly roster: Roster | undefined
  /** Of moments that have no offset. Default: UTC. */
  readonly zone: string | undefined
  readonly order?: DayOrder | undefined
  /** The time, in ms since 1970: whose extension is running has no mark yet. */
  readonly now: number
  /** The class that is already in the results directory, if any. */
  readonly earlier?: StoredClass | undefined
}

/** Finds the submissions in a platform's download, reads what they have for the labs, and gives them to their students. */
export async function gather(path: string, options: GatheringOptions): Promise<Gathered> {
  const { manifests: asked, isNamed, roster, due, late, zone, order, now, anyway, earlier } = options
  const people = roster ?? null
  const found = await findSubmissions(path, { manifests: asked, people })
  if (found.submissions.length === 0) {
    throw new WrongUse(
      `There are no submissions in ${path}.`,
      'It needs a folder, an archive or named files for each submission, as downloaded from your platform.',
    )
  }
  const matches = people === null ? undefined : matchPeople(found.submissions, people)
  const others = new Set(roster?.others.map(({ id }) => id))
  const isOther = ({ name }: Submission): boolean => matches?.owners.get(name)?.every((id) => others.has(id)) === true
  const submissions = found.submissions.filter((submission) => !isOther(submission))
  const all: HandIn[] = []
  // One at a time, so that only one submission's archives are in memory.
  for (const submission of submissions) {
    const handIns = await readHandIns(submission, asked, matches?.files.get(submission.name))
    all.push(...handIns.map((handIn) => withPlatformTime(handIn, submission, { zone, order })))
  }
  const earlierOwners = new Map(earlier?.terms.owners)
  const ownersOf = (name: string): readonly string[] => matches?.owners.get(name) ?? earlierOwners.get(name) ?? [name]
  const earlierWork = (earlier?.handIns ?? []).filter(({ lab }) => asked.some(({ id }) => id === lab))
  const counted = countLabs([...all, ...earlierWork], { asked, isNamed, ownersOf, settled: earlier?.terms.labs ?? [] })
  const { manifests } = counted
  const downloaded = all.filter(({ lab }) => manifests.some(({ id }) => id === lab))
  const isThere = ([name]: readonly [string, unknown]): boolean => submissions.some((each) => each.name === name)
  const downloadTerms: GatheredTerms = {
    labs: manifests.map(({ id }) => id),
    roster: roster?.students ?? null,
    due,
    late,
    submissions: submissions.map(({ name }) => name),
    ...(matches === undefined
      ? {}
      : { owners: [...matches.owners].filter(isThere), unsure: [...matches.unsure].filter(isThere) }),
    ...(roster?.sheet === undefined ? {} : { sheet: roster.sheet }),
    asOf: now,
    returns: submissions.map(({ name, returnTo }) => [name, returnTo]),
  }
  const chosen = new Set([...(matches?.files ?? [])].flatMap(([name, files]) => (files.length === 0 ? [] : name)))
  const carried = carryOver(earlier, { path, terms: downloadTerms, handIns: downloaded, chosen })
  const { terms, setMarks } = carried
  const handIns = countedHandIns(carried)
  const lacksZone =
    zone === undefined &&
    (roster?.lacksZone === true || submissions.some(({ handedIn }) => handedIn !== undefined && !hasOffset(handedIn)))
  const marks = marksOf({
    terms: { ...terms, ...(anyway === undefined ? {} : { anyway }) },
    handIns,
    setMarks,
    report: () => undefined,
    maxOf: () => 0,
  })
  const { withoutZone = 0, timeProblems = [] } = roster ?? {}
  const dated = new Set(roster?.students.flatMap(({ id, handedIn }) => (handedIn === undefined ? [] : id)))
  const inNames = submissions.flatMap((each) =>
    platformTimeProblems(
      each,
      ownersOf(each.name).filter((id) => !dated.has(id)),
      { zone, order },
    ),
  )
  const remarks = [...(roster?.remarks ?? []), ...checkTimeProblems([...timeProblems, ...inNames], marks.all, terms)]
  const facts: Facts = {
    ...{ ...terms, handIns: downloaded, marks, counted, isNamed, remarks, withoutZone, lacksZone },
    notRead: found.notRead.map(({ name }) => name),
    drafts: found.drafts,
    flaggedLate: submissions.flatMap(({ name, isLate }) => (isLate === true ? name : [])),
    notStudents: found.submissions.filter(isOther).map(({ name }) => name),
  }
  return { ...terms, handIns, carried, manifests, marks, account: accountOf(facts), doubt: doubtOf(facts) }
}
