/** How a check describes a broken rule. */
import type { Finding } from './contract.ts'
import type { Pointers } from './diagram/focus.ts'
import { asSentence } from './format.ts'

/** The part of a {@link Finding} that a check provides. Create one with {@link violation}, or write the text yourself. */
export interface Violation extends Pointers, Pick<Finding, 'rule' | 'note'> {
  /** The correct behavior. Values that come from the check's own model belong here. */
  readonly expected: string
  /** Only facts from the run. Format the student's values with `show`, so that their types are visible. */
  readonly happened: string
  /** A pattern in the run that singles out one mistake. Don't guess, because a check can't see the code. */
  readonly cause?: string | undefined
  /**
   * The event that shows the violation. If something failed to happen, use the last related event rather than the
   * first. To list the steps yourself, set `why` instead.
   */
  readonly at?: number | undefined
  readonly why?: Finding['why']
}

/** The headline reads `${should}, but ${but}.`, and has about 20 words. */
export interface ViolationFacts extends Omit<Violation, 'rule' | 'expected' | 'happened' | 'sentence'> {
  /** The rule, applied to this run: `Node 1 should forward m0 only to other neighbors`. */
  readonly should: string
  /** What the run shows instead: `it sent m0 back to node 0`. */
  readonly but: string
}

/**
 * Describes a broken rule, and shows every {@link InferredPart} that the check doesn't switch off. The text for reports
 * is derived from the headline.
 *
 * @param rule An ID such as `gossip/no-echo`, which stays the same when the text is reworded.
 */
export function violation(rule: string, { should, but, note, ...facts }: ViolationFacts): Violation {
  const { comparison } = facts
  const withValue = (text: string, value = ''): string => (text.includes(value) ? text : `${text} (${value})`)
  const expected = withValue(should, comparison?.expected)
  const happened = withValue(but, comparison?.actual)
  return addNote({ ...facts, rule, sentence: { should, but }, expected, happened }, note)
}

/** A part of a failure's display that Peerlab infers from the run, and that can therefore distract or mislead. */
export type InferredPart = 'line' | 'state' | 'fields' | 'background'

export interface RuleFacts extends ViolationFacts {
  /** The parts to infer. `method`, `state`, and `fields` name theirs instead. Default: none. */
  readonly shows?: readonly InferredPart[] | undefined
}

/** Like {@link violation}, but the failure shows only what the check names or asks for. The built-in labs use this. */
export function brokenRule(rule: string, { shows = [], ...facts }: RuleFacts): Violation {
  const {
    method = shows.includes('line') ? undefined : null,
    state = shows.includes('state') ? undefined : [],
    fields = shows.includes('fields') ? undefined : [],
    background = shows.includes('background'),
  } = facts
  return violation(rule, { ...facts, method, state, fields, background })
}

/** Adds a sentence of further facts to a violation or a finding. */
export function addNote<T extends Pick<Violation, 'happened' | 'note'>>(failure: T, note: string | undefined): T {
  if (!note) return failure
  return {
    ...failure,
    happened: `${asSentence(failure.happened)} ${note}`,
    note: failure.note === undefined ? note : `${asSentence(failure.note)} ${note}`,
  }
}

/** Replaces the first half of a general headline, such as that of an exception, with what the check knows. */
export function withShould(finding: Finding, should: string): Finding {
  const but = finding.focus?.sentence?.but ?? finding.happened
  return { ...finding, focus: { ...finding.focus, sentence: { should, but } } }
}

/** Completes a violation, for a check that calls the code itself. By default, `kind` is `failed`. */
export function toFinding<Context extends Partial<Finding>>(
  { rule, expected, happened, note, cause, at = 0, why = [], ...pointers }: Violation,
  context: Context,
): Omit<Finding, 'property' | 'spec'> & Context {
  const focus = { ...pickPointers(pointers), ...context.focus }
  return {
    kind: 'failed',
    ...withoutUndefined({ rule, note, cause }),
    expected,
    happened,
    why,
    ...(at > 0 && why.length > 0 && { event: at }),
    ...context,
    ...(Object.keys(focus).length > 0 && { focus }),
  }
}

/** A violation may have other fields, and those might not survive being sent to another thread. */
function pickPointers(pointers: Pointers): Pointers {
  const { sentence, packet, report, timer, due, mark, method, nodes, nodeOrder, neglected, related } = pointers
  const { blamesCaller, about, isStale, forgot, comparison, measured, figure, background, fields, state } = pointers
  const inSequence = { blamesCaller, packet, report, timer, due, mark, nodes, nodeOrder, neglected, related }
  const selection = { background, fields, state }
  return withoutUndefined({
    sentence,
    method,
    lineNote: pointers.lineNote,
    about,
    isStale,
    isStalled: pointers.isStalled,
    forgot,
    comparison,
    measured,
    figure,
    ...inSequence,
    ...selection,
  })
}

function withoutUndefined<T extends object>(fields: T): Partial<T> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Partial<T>
}
