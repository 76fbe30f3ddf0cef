export interface Advisory {
  /** The vulnerable package. */
  readonly name: string
  /** Its vulnerable versions. */
  readonly range: string
  readonly severity: string
  readonly title: string
  readonly url: string
}

/** Accepts the advisories for this `name` whose range ends where `range` does, however npm spells it. */
export interface Acceptance extends Pick<Advisory, 'name' | 'range'> {
  /** The last day on which it applies, such as 2027-02-01. */
  readonly until: string
  readonly reason: string
}

/** The output of `npm audit --json`. */
export interface AuditReport {
  /** A string in `via` names a vulnerable dependency, which has an entry of its own. */
  readonly vulnerabilities?: Readonly<Record<string, { readonly via: readonly (Advisory | string)[] }>>
  /** Why the audit didn't run. */
  readonly message?: string
}

export interface Review {
  readonly failures: readonly string[]
  readonly notes: readonly string[]
}

/** @param today a date such as 2027-01-15 */
export function reviewAdvisories(report: AuditReport, acceptances: readonly Acceptance[], today: string): Review {
  if (report.vulnerabilities === undefined)
    return { failures: [`The audit didn't run: ${report.message ?? 'npm gave no reason'}`], notes: [] }
  const advisories = Object.values(report.vulnerabilities)
    .flatMap(({ via }) => via)
    .filter((cause) => typeof cause !== 'string')
  const failures: string[] = []
  const notes: string[] = []
  for (const advisory of advisories) {
    const { name, range, severity, title, url } = advisory
    const summary = `${name} ${range} (${severity}): ${title}\n  ${url}`
    const acceptance = acceptances.find((each) => covers(each, advisory))
    if (acceptance === undefined) failures.push(summary)
    else if (acceptance.until < today) failures.push(`${summary}\n  Its acceptance ended on ${acceptance.until}.`)
    else notes.push(`${summary}\n  Accepted until ${acceptance.until}: ${acceptance.reason}`)
  }
  for (const acceptance of acceptances) {
    if (!advisories.some((advisory) => covers(acceptance, advisory)))
      notes.push(`${acceptance.name} ${acceptance.range} is accepted, but npm doesn't report it.`)
  }
  return { failures, notes }
}

function covers(acceptance: Acceptance, { name, range }: Advisory): boolean {
  return acceptance.name === name && endOf(acceptance.range) === endOf(range)
}

/** Returns 1.2.4 for `<1.2.4`, `<=1.2.3`, and `1.0.0 - 1.2.3`. Any other kind of range stands for itself. */
function endOf(range: string): string {
  const [, operator, majorAndMinor, patch] = /(<=?| - )\s*(\d+\.\d+)\.(\d+)$/.exec(range) ?? []
  if (operator === undefined) return range
  return `${majorAndMinor}.${operator === '<' ? patch : Number(patch) + 1}`
}
