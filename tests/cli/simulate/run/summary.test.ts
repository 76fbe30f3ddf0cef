/** Tests the text around the metrics in `peerlab run`: progress, title, end reason, and unreached nodes. */
import { engineVersion, fromLink, Run } from '@peerlab/engine'
import { describe, expect, test, vi } from 'vitest'
import { finishRun, type TimedRunResult } from '../../../../cli/simulate/run/run-result.ts'
import { Progress } from '../../../../cli/simulate/run/progress.ts'
import { fingerprintMismatchWarning, versionMismatchWarning } from '../../../../cli/simulate/run/replay-warnings.ts'
import { printSummary } from '../../../../cli/simulate/run/summary.ts'
import { printUnreachedNodes } from '../../../../cli/simulate/run/why.ts'
import { restoreAfterEach, withClock } from '../../support/fakes.ts'
import { terminal, type TerminalOptions } from '../../support/terminal.ts'
import { dirWith } from '../../support/class.ts'
import { expectCommands } from '../../support/commands.ts'
import { call } from '../../support/peerlab.ts'

restoreAfterEach()

describe('printSummary', () => {
  function summaryOf(
    link: string,
    { until, outcome, lab }: { until?: number; outcome?: Partial<TimedRunResult>; lab?: string } = {},
    plain = false,
  ): string[] {
    const run = new Run(fromLink(`peerlab:${link}`))
    const context = terminal({ plain })
    const result = { ...finishRun(run, until, () => {}), ...outcome }
    if (lab !== undefined) Object.defineProperty(run, 'lab', { value: lab })
    printSummary(context, run, result, { until, topology: undefined, name: undefined })
    return context.captured.out.split('\n\n')
  }

  test.each([
    [undefined, 'none'],
    ['00-hello', 'not reported'],
  ])('the summary of a run with the lab %s prints "%s" when the message count is missing', (lab, word) => {
    const [, measures] = summaryOf('hello?seed=2', { outcome: { measures: {} }, ...(lab && { lab }) }, true)
    expect(measures).toBe(`nodes that answered: none\nmessages: ${word}`)
  })

  test('explains a prediction without a value', () => {
    const [, measures] = summaryOf('repair?seed=2&duration=1', { outcome: { measures: {} } }, true)
    expect(measures).toContain('expected: no formula applies to this run')
  })

  test.each([
    [500, 'the duration of 500 ms elapsed'],
    [501, 'the scenario finished'],
    ['0', 'the scenario finished'],
  ])('if the duration parameter is %j and the run ends at 500 ms, the summary says "%s"', (duration, expected) => {
    const run = new Run({ scenario: 'hello', seed: 1 })
    const outcome = { ...finishRun(run, undefined, () => {}), reason: 'over' as const }
    Object.defineProperty(run.session.simulation, 'now', { value: 500 })
    Object.defineProperty(run, 'parameters', { value: { duration } })
    const context = terminal()
    printSummary(context, run, outcome, { until: undefined, topology: undefined, name: 'a' })
    expect(context.captured.out).toContain(expected)
  })

  test(
    'measures the wall-clock time in seconds',
    withClock(() => {
      const run = new Run({ scenario: 'hello', seed: 1 })
      vi.spyOn(run, 'finish').mockImplementation(() => (vi.advanceTimersByTime(1500), 'idle'))
      expect(finishRun(run, undefined, () => {}).wallSeconds).toBe(1.5)
    }),
  )
})

describe('Progress', () => {
  const run = { session: { simulation: { events: 1234, now: 5 } } } as Run
  const text = 'Running: 1,234 events, 5 ms of simulated time'

  test.each<[options: TerminalOptions, json: boolean, times: readonly number[], line: string]>([
    [{ isTTY: true, columns: 50 }, false, [1000, 1200, 1400], `\r\x1b[K${text} (pr`],
    [{ isTTY: true, plain: true }, false, [5000, 10_000], `${text}.\n`],
    [{ isTTY: true }, true, [5000, 10_000], `${text}.\n`],
    [{}, false, [], ''],
  ])(
    'with the terminal settings %j and json=%s, the progress line is updated at the times %j (ms)',
    withClock((options, json, times, line) => {
      const context = terminal(options)
      const progress = new Progress(context, json)
      progress.clear()
      const shown: unknown[] = []
      for (let time = 0; time <= (times.at(-1) ?? 6000); time += 100, vi.advanceTimersByTime(100)) {
        progress.tick('Running', run)
        if (context.captured.err !== '') shown.push([time, context.captured.err])
        context.captured.err = ''
      }
      expect(shown).toEqual(times.map((time) => [time, line]))
      progress.announce('Wait')
      progress.clear()
      progress.clear()
      expect(context.captured.err).toBe(line.startsWith('\r') ? '\r\x1b[KWait\r\x1b[K' : '')
    }),
  )
})

test('warns about the likely cause when a link has a different engine version or lab code', () => {
  const link = 'peerlab:hello?seed=1'
  const outcome = { fingerprint: 'b', reason: 'idle' } as TimedRunResult
  expect(
    ['', `&version=${engineVersion}`, '&version=0.0.1'].map((more) => versionMismatchWarning(link + more)),
  ).toEqual([undefined, undefined, expect.stringContaining('0.0.1')])
  expect([undefined, 'hello', link].map((what) => fingerprintMismatchWarning(what, outcome))).toEqual([
    undefined,
    undefined,
    undefined,
  ])
  expect(fingerprintMismatchWarning(`${link}&fingerprint=a&version=${engineVersion}`, outcome)).toContain(
    'Either the link or the engine has been modified',
  )
  expect(fingerprintMismatchWarning(`${link}&fingerprint=a&code=c`, outcome)).toContain(
    'The lab code has probably changed',
  )
})

describe('the list of unreached nodes', () => {
  const listingFor = (size: number, unreached: number, scenario: object = {}): string => {
    const context = terminal()
    const defaults = { states: [{ id: 'new', label: 'not received' }], actions: { publish: {} } }
    const world = { state: (node: number) => (node >= size - unreached ? 'new' : 'old') }
    printUnreachedNodes(context, {
      scenario: { ...defaults, ...scenario },
      world,
      session: { simulation: { size } },
    } as never)
    return context.captured.out
  }

  test('the list of unreached nodes shows up to twelve nodes, followed by a count of the rest', () => {
    const twelve = 'Still in state "not received": nodes 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12'
    expect(listingFor(13, 12)).toBe(`${twelve}. To explain node 1, add --why 1\n`)
    expect(listingFor(15, 14)).toBe(`${twelve} and 2 more. To explain node 1, add --why 1\n`)
    expect(listingFor(10_000, 1)).toContain(': node 9999. ')
  })

  test('the list of unreached nodes is omitted if no node or every node was reached, if the network is huge, or if nothing was published', () => {
    expect(
      [
        listingFor(5, 0),
        listingFor(5, 5),
        listingFor(10_001, 1),
        listingFor(5, 1, { actions: {} }),
        listingFor(5, 1, { states: [] }),
      ].join(''),
    ).toBe('')
  })
})

test.each(['run.txt', 'run-errors.txt'])('"peerlab run" prints what %s shows', async (name) => {
  const dir = dirWith({ 'my net.csv': 'from,to,latency\na,b,10\nb,c,20\nc,d,\na,a,1\n', 'ring.ts': '' })
  await expectCommands(import.meta.dirname, name, dir)
})

test.each([
  [
    '--set size=12 --set rumors=2 --why 4:m0',
    /\nWhy\? Node 4 has had m0 since .*\n.* to publish m0\n.* from node 6\n$/,
  ],
  ['--set rumors=0 --why 1', /\n\n--why has nothing to explain.*\n$/],
  ['--set size=20 --set rumors=0', /not reached\n[^┤┼]*$/],
])('with %s, the output ends with %s', async (flags, ending) => {
  expect((await call(['run', 'gossip', '--seed', '3', ...flags.split(' ')])).stdout).toMatch(ending)
})
