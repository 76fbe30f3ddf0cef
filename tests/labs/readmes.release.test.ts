/** Follows the experiments in the labs' READMEs, with the reference solutions in place. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findScenario } from '@peerlab/engine'
import { gather, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { afterAll, describe, expect, inject, test } from 'vitest'
import { labPredictions } from '../../cli/grading/lab/lab-data.ts'
import { findManifest, readManifests } from '../../cli/grading/lab/manifest.ts'
import { starterText } from '../../cli/grading/lab/starter.ts'
import { answerVersions } from '../../cli/labs/course/answer-versions.ts'
import { solutionText } from '../../cli/labs/starter/solution-text.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { selectText, type Environment } from '../../course/labs/text/environment.ts'
import { parseReadme } from '../../course/labs/text/readme.ts'
import { costsAtMost } from '../../labs/04-partitions/contract/cost.ts'
import { storeEvidence } from '../../labs/04-partitions/contract/evidence.ts'
import { bothSidesWrite } from '../../labs/04-partitions/contract/index.ts'
import { copyDirectory } from '../../shared/copy-directory.ts'
import { AntiEntropy } from '../../solutions/04-partitions/store.ts'
import { design } from '../../solutions/15-design/designs.ts'
import { parseCommand, toRunLink, type RunSettings } from '../../ui/labs/code/commands.ts'
import { CommandProcess } from '../cli/support/peerlab.ts'
import { createTempDir } from '../support/temp-dir.ts'

const workspace = createTempDir()
copyDirectory(inject('starterWorkspace'), workspace)
const cli = new CommandProcess({ PEERLAB_WORKSPACE: workspace })
afterAll(() => cli.end())

const readmeOf = (lab: string): string => readFileSync(join(projectRoot, 'labs', lab, 'README.md'), 'utf8')
const proseOf = (lab: string): string => readmeOf(lab).replaceAll(/\s+/g, ' ')
const commandsOf = (lab: string): string[] => readmeOf(lab).match(/(?<=npx peerlab )run [^`\n]+/g) ?? []

/** Runs a command with the lab's solution, and returns the metrics by label. */
async function run(lab: string, command: string, edit = (code: string) => code): Promise<Record<string, number>> {
  const dir = join(workspace, 'labs', lab)
  for (const file of findManifest(lab).files) writeFileSync(join(dir, file), edit(solutionText(lab, file)))
  const args = [...command.replaceAll('"', '').split(' '), '--json']
  const { code, stdout, stderr } = await cli.run(args, { cwd: workspace })
  expect(code, `${command}\n${stderr}`).toBe(0)
  const { scenario, measures } = JSON.parse(stdout)
  return Object.fromEntries(findScenario(scenario).measures.map(({ name, label }) => [label, measures[name]]))
}

/** The results sections as a student sees them, without the `--set` before each setting. */
function resultsOf(lab: string, environment: Environment): string {
  const sections = parseReadme(selectText(readmeOf(lab), environment)).filter(({ role }) => role === 'results')
  const text = sections.map(({ body }) => body).join(' ')
  return text.replaceAll(/\s+/g, ' ').replaceAll('--set ', '')
}

function expectMention(lab: string, text: string): void {
  for (const environment of ['terminal', 'browser'] as const)
    expect(resultsOf(lab, environment).includes(text), `${lab} should say "${text}" in the ${environment}`).toBe(true)
}

/** The edits that the READMEs ask for, by the words that ask for them. */
const edits: Readonly<Record<string, readonly [before: string, after: string]>> = {
  'Math.min(...wanted)': ['random.pick(rarest)', 'Math.min(...wanted)'],
  'leave the last slot empty': ['[...best, this.#host.random.pick(others)]', 'best'],
  'take the lowest piece': ['holders(a) - holders(b)', 'a - b'],
}

function codeAfter(lab: string, task: string): string {
  const manifest = findManifest(lab)
  const file = manifest.files[0]!
  if (task === 'nothing') return starterText(manifest, file)
  return answerVersions(manifest)[manifest.tasks.findIndex(({ id }) => id === task)]!.get(file)!.text
}

const metricsByRun = new Map<string, Record<string, number>>()

/**
 * Repeats one of the README's runs, with changes that its text must mention.
 *
 * @param changes Separated by commas. Each is some settings, `no <setting>`, a new crash time, a key of {@link edits},
 *   or `after <task>` for the answers up to that task instead of the solution.
 * @param seed Default: the README's.
 */
async function vary(lab: string, index: number, changes: string, seed?: number): Promise<Record<string, number>> {
  const { scenario, settings: original } = parseCommand(`npx peerlab ${commandsOf(lab)[index]}`) as RunSettings
  let settings = seed === undefined ? original : [...original, `seed=${seed}`]
  let code = solutionText(lab, findManifest(lab).files[0]!)
  for (const change of changes.split(', ').filter(Boolean)) {
    const [verb, name = ''] = change.split(' ')
    const edit = edits[change]
    if (verb === 'after') code = codeAfter(lab, name)
    else if (edit !== undefined) {
      expectMention(lab, change)
      expect(code).toContain(edit[0])
      code = code.replace(...edit)
    } else {
      const named = verb === 'no' ? name : change
      const isInCommand = commandsOf(lab).some((command) => command.split(' ').includes(named))
      if (!isInCommand) expectMention(lab, `\`${named}\``)
      if (verb === 'no') settings = settings.filter((setting) => setting !== name)
      else if (change.startsWith('crash@')) settings = settings.map((setting) => setting.replace(/crash@\d+/, change))
      else settings = [...settings, ...change.split(' ')]
    }
  }
  const lastByName = new Map(settings.map((setting) => [setting.split('=')[0], setting]))
  const command = `run ${toRunLink({ scenario, settings: [...lastByName.values()] })}`
  if (!metricsByRun.has(command + code)) metricsByRun.set(command + code, await run(lab, command, () => code))
  return metricsByRun.get(command + code)!
}

/** In the results sections, a metric is a lowercase phrase in backticks or quotes, or a word next to "metric". */
function namedMetrics(lab: string): string[] {
  const sections = parseReadme(readmeOf(lab)).filter(({ role }) => role === 'results')
  const text = sections.map(({ body }) => body.replaceAll(/```[^]*?```/g, '').replaceAll(/\s+/g, ' ')).join(' ')
  return [...text.matchAll(/(?:metric )?([`"])(.+?)\1(?: metric)?/g)]
    .filter(([match]) => match.includes(' '))
    .map((match) => match[2]!)
    .filter((name) => !/^(?:--|npx |lab |[A-Z][a-z])|[={]/.test(name))
}

const labs = readManifests().map(({ id }) => id)

test.each(labs.filter((lab) => commandsOf(lab).length > 0))(
  '%s: every run succeeds, and every metric that the text names exists',
  async (lab) => {
    const labels: string[] = []
    for (const command of commandsOf(lab)) labels.push(...Object.keys(await run(lab, command)))
    // The text may name a group, such as "mean download" for "mean download, free riders".
    const names = labels.flatMap((label) => [label, label.split(',')[0]])
    for (const metric of namedMetrics(lab)) expect(names).toContain(metric)
  },
)

/** Chosen before any comparison ran on them. If one fails, change the experiment, and not these seeds. */
const otherSeeds = [101, 102, 103, 104, 105]

const odds = 'restarts the attacker would win'

type Comparison = [lab: string, run: number, metric: string, direction: 'rises' | 'falls', from: string, to: string]

/** `run` is the index of a command in the README, and `from` and `to` are changes to it, as in {@link vary}. */
const comparisons: Comparison[] = [
  ['01-download', 0, 'pieces from the server', 'falls', '', 'serverLeaves=true'],
  ['01-download', 0, 'pieces from the server', 'rises', '', 'freeRiders=0.5'],
  ['01-download', 0, 'pieces from the server', 'rises', '', 'Math.min(...wanted)'],
  ['01-download', 0, 'distribution time', 'rises', '', 'Math.min(...wanted)'],
  ['02-discovery', 0, 'isolated nodes', 'falls', 'crash@5000', 'crash@15000'],
  ['02-discovery', 1, 'messages', 'rises', 'liars=0', 'liars=0, size=79 gone=0.5'],
  ['02-discovery', 1, 'outbound connections to attackers', 'rises', 'maxPerSource=64', 'maxPerSource=2'],
  [
    '02-discovery',
    1,
    'dead addresses in tables',
    'falls',
    'lie=made-up, maxPerSource=64',
    'lie=made-up, maxPerSource=2',
  ],
  ['03-gossip', 0, 'never reached', 'rises', '', 'fanout=1'],
  ['03-gossip', 0, 'never reached', 'falls', '', 'fanout=3'],
  ['03-gossip', 0, 'never reached', 'falls', '', 'no topology=complete'],
  ['03-gossip', 0, 'never reached', 'falls', '', 'no repairRounds=0'],
  ['03-gossip', 0, 'time to 95%', 'rises', 'fanout=4, size=250', 'fanout=4, size=1000'],
  ['04-partitions', 0, 'reversed payments', 'falls', '', 'records=set'],
  ['04-partitions', 0, 'double-spent coins', 'rises', '', 'records=set'],
  ['04-partitions', 0, 'messages', 'rises', 'after restart, size=6 earlier=300', 'after split, size=6 earlier=300'],
  ['05-eclipse', 0, odds, 'falls', 'after nothing', 'after choose'],
  ['05-eclipse', 0, odds, 'falls', 'after dead', 'after choose'],
  ['05-eclipse', 0, 'tried addresses captured', 'falls', 'after choose', 'after choose, perGroup=72'],
  ['05-eclipse', 2, 'tried addresses captured', 'falls', 'after choose', 'after test'],
  ['05-eclipse', 2, odds, 'falls', 'after choose', 'after test'],
  ['05-eclipse', 4, odds, 'falls', 'after test', 'after test, moreOutgoing=true'],
  ['05-eclipse', 4, odds, 'falls', '', 'moreOutgoing=true'],
  ['05-eclipse', 4, odds, 'rises', 'after test', 'after test, banUnsolicited=true'],
  ['05-eclipse', 7, odds, 'falls', '', 'banUnsolicited=true'],
  ['06a-multiaddr', 0, 'successful dials', 'rises', 'after dial', ''],
  ['06a-multiaddr', 0, 'successful dials', 'falls', '', 'without=tls'],
  ['06a-multiaddr', 0, 'successful dials', 'falls', '', 'impostor=true'],
  ['06a-multiaddr', 0, 'dials with an unverified peer ID', 'rises', '', 'without=p2p'],
  ['06b-kademlia', 0, 'hops to the closest node', 'rises', '', 'size=2000'],
  ['06b-kademlia', 0, 'hops to the closest node', 'rises', '', 'k=1'],
  ['06b-kademlia', 0, 'lookup latency', 'rises', 'size=200', 'size=200, dead=0.3'],
  ['06b-kademlia', 0, 'lookup latency', 'rises', 'size=200, dead=0.3', 'size=200, dead=0.3, alpha=1'],
  ['06b-kademlia', 0, 'lookup latency', 'falls', 'size=200, dead=0.3', 'size=200, dead=0.3, alpha=8'],
  ['06b-kademlia', 0, 'nodes queried per lookup', 'rises', 'size=200, dead=0.3', 'size=200, dead=0.3, alpha=8'],
  ['06b-kademlia', 0, 'nodes queried per lookup', 'rises', 'size=200, dead=0.3', 'size=200, dead=0.3, liars=0.3'],
  ['07-nat', 0, 'peers with a direct connection', 'falls', '', 'alice=EI-APD'],
  ['07-nat', 0, 'peers with a direct connection', 'falls', 'alice=EI-EI', 'alice=APD-APD'],
  ['07-nat', 1, 'peers with a direct connection', 'falls', '', 'bobWaits=true'],
  ['08-dos', 0, 'honest requests served, last 2 s', 'falls', '', 'source=honest'],
  ['08-dos', 1, 'honest requests served, last 2 s', 'rises', '', 'no graylist=0'],
  ['08-dos', 3, 'honest requests served, last 2 s', 'rises', '', 'no newcomers=0'],
  ['08-dos', 4, 'honest requests served, last 2 s', 'falls', '', 'pace=0'],
  ['10-swarm', 0, 'mean download, contributors', 'falls', 'after partners', ''],
  ['10-swarm', 1, 'mean download, free riders', 'rises', '', 'leave the last slot empty'],
  ['10-swarm', 1, 'mean download, contributors', 'rises', '', 'leave the last slot empty'],
  ['10-swarm', 2, 'mean download, contributors', 'rises', '', 'take the lowest piece'],
]

test.each(comparisons)('%s: in run %i, "%s" %s from [%s] to [%s]', async (lab, index, metric, direction, from, to) => {
  expectMention(lab, `\`${metric.split(',')[0]}`)
  const failures: string[] = []
  for (const seed of [undefined, ...otherSeeds]) {
    const before = (await vary(lab, index, from, seed))[metric]
    const after = (await vary(lab, index, to, seed))[metric]
    // A metric without a value is null, which would compare as 0.
    const change = (after ?? NaN) - (before ?? NaN)
    if (direction === 'rises' ? change > 0 : change < 0) continue
    expect(seed, `on the README's seed, "${metric}" went from ${before} to ${after}`).toBeDefined()
    failures.push(`from ${before} to ${after} on seed ${seed}`)
  }
  expect(failures.length, `"${metric}" went ${failures.join(', and ')}`).toBeLessThanOrEqual(1)
})

describe('the results that the text promises', () => {
  test('03-gossip: four times the nodes take less than 1.5 times as long to reach', async () => {
    const small = await vary('03-gossip', 0, 'fanout=4, size=250')
    const large = await vary('03-gossip', 0, 'fanout=4, size=1000')
    expect(large['time to 95%']! / small['time to 95%']!).toBeLessThan(1.5)
  })

  test('04-partitions: sending the whole store costs the stated bytes per entry', () => {
    class NeverSplits extends AntiEntropy {
      constructor(...[host, options]: ConstructorParameters<typeof AntiEntropy>) {
        super(host, { ...options, rangeSize: Infinity })
      }
    }
    const spec = bothSidesWrite(publicDraw.seeds('cost', 1)[0]!, { size: 4, earlier: 300, rounds: 20 })
    const evidence = storeEvidence(gather(spec, new LocalSubject({ NeverSplits }), 'NeverSplits'))
    const thousands = Math.round(costsAtMost(Infinity).measure!(evidence).value / 1000)
    expect(proseOf('04-partitions')).toContain(`whole store needs about ${thousands},000`)
  })

  test('05-eclipse: the count of honest peers leaves out the victim', () => {
    const { honest } = labPredictions('05-eclipse')[0]!.spec.parameters!
    expect(proseOf('05-eclipse')).toContain(`knows ${Number(honest) - 1} honest peers`)
  })

  test('05-eclipse: the figures for the starter and for the core tasks are those of their runs', async () => {
    const starter = await vary('05-eclipse', 0, 'after nothing')
    const core = await vary('05-eclipse', 2, 'after choose')
    expectMention('05-eclipse', `With the starter, it's ${100 * starter[odds]!}%`)
    const percentOf = (metric: string) => `${Math.round(100 * core[metric]!)}%`
    expectMention('05-eclipse', `about ${percentOf('tried addresses captured')} and ${percentOf(odds)}`)
  })

  test.each([
    [3, 'from 7.5% to #%.'],
    [4, 'Without either, the attacker wins #%'],
    [5, 'instead of 8, it wins #%'],
    [6, 'which now wins #%'],
    [7, 'With no countermeasures, the attacker wins #%'],
    [8, 'from 81% to #%'],
    [9, 'With anchors, the attacker wins #%'],
    [10, 'The attacker still wins #%'],
  ])('05-eclipse: run %i, exactly as written, gives the figure in "%s"', async (index, phrase) => {
    const percent = Math.round(1000 * (await vary('05-eclipse', index, 'after test'))[odds]!) / 10
    expectMention('05-eclipse', phrase.replace('#', String(percent)))
  })

  test('07-nat: the second run takes eight latencies', async () => {
    const time = (await vary('07-nat', 1, ''))['time from circuit to direct connection']!
    expect(proseOf('07-nat')).toContain(`Every packet takes ${time / 8} ms`)
    expect(proseOf('07-nat')).toContain(`8 × ${time / 8} ms = ${time} ms`)
  })

  test('10-swarm: in-order requests keep the seed and the contributors longer', async () => {
    const secondsWith = async (order: string) => {
      const command = `${commandsOf('10-swarm')[2]} --packets packets.jsonl`
      const metrics = await run('10-swarm', command, (code) => code.replace('holders(a) - holders(b)', order))
      const lines = readFileSync(join(workspace, 'packets.jsonl'), 'utf8').trim().split('\n')
      const { sent } = lines.map((line) => JSON.parse(line)).findLast(({ from }) => from === 1)
      return { seed: Math.round(sent / 1000), download: Math.round(metrics['mean download, contributors']! / 1000) }
    }
    const rarest = await secondsWith('holders(a) - holders(b)')
    const inOrder = await secondsWith('a - b')
    expect(proseOf('10-swarm')).toContain(`about ${inOrder.seed} s instead of ${rarest.seed} s`)
    expect(proseOf('10-swarm')).toContain(`from about ${rarest.download} s to ${inOrder.download} s`)
  })

  test('11-records: the record expires during the long run only under the rules of BEP 44', async () => {
    const percentWith = async (rules: string) => {
      const metrics = await run('11-records', commandsOf('11-records')[2]!.replace('bep44', rules))
      return Math.round(100 * metrics['reads that got the latest version']!)
    }
    expect(proseOf('11-records')).toContain(
      `fall to ${await percentWith('bep44')}% with \`rules=bep44\`, but stay at ${await percentWith('ipns')}%`,
    )
  })

  test.each([
    ['prices', 'time to 100%', 85],
    ['cameras', 'distribution time', 20_000],
    ['archive', 'lost objects', 0.045],
  ])('15-design: the %s design meets its limit when appended to the starting link', async (brief, metric, limit) => {
    const [, start] = new RegExp(`- ${brief}: \`npx peerlab open "(.+?)"`).exec(readmeOf('15-design'))!
    const metrics = await run('15-design', `run ${design(brief).replace(/^.*seed=1/, start!)}`)
    expect(metrics[metric]).toBeLessThanOrEqual(limit)
  })
})
