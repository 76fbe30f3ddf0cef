/** Decides which stored exam or imported assignment each one in the class file is, whatever it's called now. */
import { studentFileName } from '../outputs/file-names.ts'
import { meansNew } from '../roster/identity.ts'
import { listSources, type RemovedAssignment, type ScoredAssignment } from '../term/scored-assignment.ts'

export interface KnownAssignment extends RemovedAssignment {
  /** Whether the last class file had it, or an open question is about it. */
  readonly isRecent: boolean
  /** The assignments that the last run offered it to, as the answer to a question. */
  readonly offeredTo?: readonly string[]
  /** Whether it has exam sheets or manual grades. If not, a wrong match can't change a grade. */
  readonly hasRecords: boolean
}

/** Whether the declared assignment's files give the stored one's scores. Undefined if none of them exists. */
export type CompareScores = (declared: ScoredAssignment, known: KnownAssignment) => boolean | undefined

export interface AssignmentMatches {
  readonly pairs: Map<ScoredAssignment, KnownAssignment>
  /** The candidates for each assignment that could be either renamed or new. */
  readonly unclear: Map<ScoredAssignment, KnownAssignment[]>
}

interface Link {
  readonly declared: ScoredAssignment
  readonly known: KnownAssignment
  readonly weight: number
  /** Whether the evidence is enough to pair the two without asking, provided that no other link weighs as much. */
  readonly isConvincing: boolean
}

/**
 * The name counts least, because it's what a rename changes. The other weights make contradictory evidence tie, so that
 * we ask. For example, one exam may have kept the name and the file's path, while another has the file's contents.
 */
const weights = { name: 1, source: 3, scores: 4, sourceAndScores: 5, labs: 4 }

/** @param known recent ones first */
export function matchAssignments(
  declared: readonly ScoredAssignment[],
  known: readonly KnownAssignment[],
  compareScores: CompareScores,
): AssignmentMatches {
  const pairs = pairByFormerName(declared, known)
  const unclear = new Map<ScoredAssignment, KnownAssignment[]>()
  const named = new Set(pairs.values())
  const unpaired = known.filter((each) => !named.has(each))
  let links = declared
    .filter((each) => !pairs.has(each))
    .flatMap((each) =>
      unpaired.filter((stored) => canBe(each, stored)).map((stored) => weigh(each, stored, declared, compareScores)),
    )
    .filter(({ weight, known: stored }) => weight > 0 || stored.isRecent)
    .sort((a, b) => b.weight - a.weight || Number(b.known.isRecent) - Number(a.known.isRecent))
  while (links.length > 0) {
    const best = links[0]!
    const touching = links.filter((link) => link.declared === best.declared || link.known === best.known)
    const tied = touching.filter((link) => link.weight === best.weight && link.known.isRecent === best.known.isRecent)
    const isClear = best.isConvincing && tied.length === 1
    if (isClear || (best.isConvincing && !tied.some((link) => link.known.hasRecords))) {
      pairs.set(best.declared, best.known)
      links = links.filter((link) => !touching.includes(link))
    } else if (best.known.hasRecords) {
      for (const link of links) {
        if (link.weight === best.weight && tied.some((each) => each.declared === link.declared))
          unclear.getOrInsert(link.declared, []).push(link.known)
      }
      links = links.filter((link) => !unclear.has(link.declared))
    } else {
      links = links.slice(1)
    }
  }
  return { pairs, unclear }
}

/** Whether `formerly` names an assignment for the first time. It may stay in the file after its name has been reused. */
export function hasNewFormerName(
  { name, formerly }: ScoredAssignment,
  declared: readonly ScoredAssignment[],
  known: readonly KnownAssignment[],
): boolean {
  if (formerly === undefined || meansNew(formerly)) return false
  const others = declared.filter((each) => each.name !== name && each.formerly === formerly)
  return !known.some((stored) => stored.formerly === formerly && !others.some((each) => each.name === stored.name))
}

function pairByFormerName(
  declared: readonly ScoredAssignment[],
  known: readonly KnownAssignment[],
): Map<ScoredAssignment, KnownAssignment> {
  const pairs = new Map<ScoredAssignment, KnownAssignment>()
  for (const assignment of declared.filter((each) => hasNewFormerName(each, declared, known))) {
    const free = known.filter((each) => each.kind === assignment.kind && ![...pairs.values()].includes(each))
    const { formerly } = assignment
    // While a question is open, another assignment may already have taken the name that it offers.
    const namesakes = free.filter(({ name }) => name === formerly)
    const offered = namesakes.find(({ offeredTo }) => offeredTo?.includes(assignment.name))
    const named = offered ?? namesakes[0] ?? free.find(({ sheets }) => sheets === formerly)
    if (named !== undefined) pairs.set(assignment, named)
  }
  return pairs
}

function canBe(declared: ScoredAssignment, known: KnownAssignment): boolean {
  return declared.kind === known.kind && (!meansNew(declared.formerly) || meansNew(known.formerly))
}

function weigh(
  declared: ScoredAssignment,
  known: KnownAssignment,
  all: readonly ScoredAssignment[],
  compareScores: CompareScores,
): Link {
  const isUngraded = known.scores === null
  const comparison = isUngraded ? undefined : compareScores(declared, known)
  // Sheets that no assignment has claimed are only known by the name of their directory.
  const hasName = declared.name === known.name || studentFileName(declared.name) === known.name
  const hasScores = comparison === true
  const sharesFile = listSources(declared).some((source) => listSources(known).includes(source))
  // If the file is gone from a path that had scores, it has moved, and the path now waits for another assignment's.
  const hasSource = sharesFile && (isUngraded || comparison !== undefined)
  const hasLabs = declared.kind === 'exam' && declared.labs.join() === known.labs.join()
  const sourceWeight = hasScores ? weights.sourceAndScores : weights.source
  const fileWeight = hasSource ? sourceWeight : Number(hasScores) * weights.scores
  const isReplaced = known.isRecent && !all.some(({ name }) => name === known.name)
  return {
    declared,
    known,
    weight: Number(hasName) * weights.name + fileWeight + Number(hasLabs) * weights.labs,
    isConvincing: hasName || hasScores || (isUngraded && (hasSource || (hasLabs && isReplaced))),
  }
}
