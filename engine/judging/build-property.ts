/** Turns queries into properties. A violation is placed at the event, the packet, or the report that broke the rule. */
import type { Evidence } from './evidence.ts'
import { ms } from './format.ts'
import { atOutput } from './place/wrong-output.ts'
import type { Property } from './property.ts'
import { reported, type Occurrence, type Reported } from './queries.ts'
import { checkEvent, type Expectation } from './reaction.ts'
import { show } from './subject/show.ts'
import { brokenRule } from './violation.ts'

/** Builds a property that states an expectation for each selected event, and reports the first one that isn't met. */
export function each<E extends Evidence, T extends Pick<Occurrence, 'event'>>(
  title: string,
  select: (evidence: E) => readonly T[],
  expect: (item: T, evidence: E) => Expectation,
): Property<E> {
  return {
    title,
    check(evidence) {
      for (const item of select(evidence)) {
        const violation = checkEvent(evidence, item.event.number, expect(item, evidence))
        if (violation !== undefined) return atOutput(violation, item, evidence)
      }
      return undefined
    },
  }
}

/**
 * Builds a property that fails if any node reports `name`.
 *
 * @param title the property in the student's terms, such as "a live node is never declared dead"
 * @param isForbidden if given, only the reports that it accepts are violations
 */
export function neverReported<E extends Evidence>(
  title: string,
  name: string,
  isForbidden: (report: Reported, evidence: E) => boolean = () => true,
): Property<E> {
  return each(
    title,
    (evidence) => reported(evidence, name),
    (report, evidence) => {
      if (!isForbidden(report, evidence)) return undefined
      const detail = Object.keys(report.detail).length === 0 ? '' : ` with ${show(report.detail)}`
      return {
        rule: `never-report/${name}`,
        sentence: { should: `Node ${report.node} should not report '${name}'`, but: `it did${detail}` },
        note: `The rule is that ${title}.`,
        expected: `node ${report.node} not to report '${name}'`,
        happened: `at ${ms(report.time)} node ${report.node} reported '${name}'${detail}`,
      }
    },
  )
}

/**
 * Builds a property that fails if a query finds nothing, so that the rules about its results can't pass unchecked.
 *
 * @param what One result, such as `a finished read`.
 */
export function atLeastOne<E extends Evidence>(what: string, select: (evidence: E) => readonly unknown[]): Property<E> {
  const facts = { should: `The run should include ${what}`, but: 'there was none to check' }
  return {
    title: `the run includes ${what}`,
    check: (evidence) => (select(evidence).length > 0 ? undefined : brokenRule('run/nothing-to-check', facts)),
  }
}
