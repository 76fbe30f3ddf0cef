import type { LabReport, Status, TaskReport } from '../../../../cli/grading/report.ts'
import { fc } from '../../../support/fast-check.ts'
import { nastyText } from './nasty-text.ts'

/** Builds a realistic report with one task for each of the given statuses. */
export function sampleReport(statuses: readonly Status[], overrides: Partial<LabReport> = {}): LabReport {
  const tasks = statuses.map((status, i): TaskReport => {
    const failure = status === 'passed' ? {} : { message: `property  number ${i}\nhappened  something else`, seed: 11 }
    const id = `task-${i}`
    const max = 10 + i
    return {
      id,
      title: `Task ${i}`,
      tier: 'core',
      status,
      ...failure,
      score: status === 'passed' ? max : 0,
      max,
      seconds: 0.25,
    }
  })
  return reportOf(tasks, overrides)
}

/** Builds a report whose totals match its tasks. */
export function reportOf(tasks: readonly TaskReport[], overrides: Partial<LabReport> = {}): LabReport {
  return {
    lab: '03-gossip',
    title: 'Gossip',
    score: tasks.reduce((sum, { score }) => sum + score, 0),
    max: tasks.reduce((sum, { max }) => sum + max, 0),
    tasks,
    unexpected: [],
    measured: [],
    output: '',
    isolation: { inForce: ['a process of its own'], missing: ['a user of its own'], doesNotHold: ['timing'] },
    terms: { grader: '0.1.0', seeds: 'public' },
    gradedAt: '2026-06-01T14:33:11.123Z',
    seconds: 1.5,
    ...overrides,
  }
}

/** Typical reports, keyed by description. */
export const samples: { readonly [what: string]: readonly LabReport[] } = {
  'all passed': [sampleReport(['passed', 'passed'])],
  'none passed': [sampleReport(['failed', 'failed'])],
  'a mixture': [sampleReport(['passed', 'failed', 'timed-out', 'crashed', 'missing'])],
  'zero tests': [sampleReport([])],
  'a file that cannot be loaded': [
    reportOf(
      sampleReport(['crashed', 'crashed']).tasks.map((task) => ({ ...task, message: 'gossip.ts:1:1: Unexpected "}"' })),
    ),
  ],
}

const [first, second, third] = sampleReport(['passed', 'failed', 'timed-out']).tasks
const shared = { terms: { grader: '0.1.0', seeds: 'public and hidden', key: '0123abcd' } } as const

/** Has every kind of result. Not every platform accepts a report with several labs. */
export const twoLabs = [
  reportOf([first!, { ...second!, max: 20, isHidden: true }, { ...third!, max: 10, message: undefined }], {
    ...shared,
    unexpected: ['free-points'],
    measured: [{ name: 'Packets', value: 4.25, limit: 5 }],
    output: 'hi <b>',
    languageNote: 'Using TypeScript.',
  }),
  reportOf(
    sampleReport(['crashed', 'missing', 'passed']).tasks.map((task) => ({ ...task, max: 10, score: task.score && 10 })),
    { ...shared, lab: '07-nat', gradedAt: '2026-06-01T14:34:00.000Z', seconds: 2.25, output: 'bye' },
  ),
]

/** Generates reports with adversarial text in every field that a submission can influence. */
export const nastyReport = fc
  .array(
    fc.record({
      status: fc.constantFrom<Status>('passed', 'failed', 'timed-out', 'crashed', 'missing'),
      message: nastyText,
      title: nastyText,
      max: fc.nat(50),
    }),
    { maxLength: 4 },
  )
  .chain((parts) =>
    fc.record({ output: nastyText, unexpected: fc.array(nastyText, { maxLength: 2 }) }).map((overrides) =>
      reportOf(
        parts.map(({ status, message, title, max }, i): TaskReport => {
          const failure = status === 'passed' ? {} : { message }
          return {
            id: `task-${i}`,
            title,
            tier: 'core',
            status,
            ...failure,
            score: status === 'passed' ? max : 0,
            max,
            seconds: 0,
          }
        }),
        overrides,
      ),
    ),
  )
