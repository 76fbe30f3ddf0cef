import { globSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { answerVersions } from '../../cli/labs/course/answer-versions.ts'
import { loadedLab } from '../support/loaded-lab.ts'
import { recordPicture } from '../../recording/record-picture.ts'
import { compareRuns } from '../../ui/pictures/compare-runs.ts'
import { PictureRun, requestFor, sceneWith } from '../../ui/pictures/lab-picture.ts'
import { importLabCode, importStarter } from '../support/import-lab-code.ts'
import { sample } from '../support/sample.ts'

const root = new URL('../../', import.meta.url)
const load = (path: string) => import(new URL(path, root).href)
const labs = globSync('labs/{0,1[0-4]}*/manifest.json', { cwd: root })
  .map((path) => JSON.parse(readFileSync(new URL(path, root), 'utf8')))
  .filter(({ id }) => !id.endsWith('-challenge'))
const pictureOf = async ({ id, module }) => (await load(`slides/${module}/lab/pictures.ts`)).pictures[id]

async function draw(id: string, task: string, directory: string, overrides = {}) {
  const lab = labs.find((each) => each.id === id)
  const [file] = lab.files
  const exports = directory === 'labs' ? await importStarter(id, file) : await load(`${directory}/${id}/${file}`)
  return await drawCode(lab, task, { ...exports, ...overrides })
}

/** @param step A task's ID, or `results`. */
async function drawCode(lab, step: string, code) {
  const picture = await pictureOf(lab)
  const scene = sceneWith(picture, step === 'results' ? picture.results : picture.tasks?.[step])
  const request = requestFor(lab, scene)
  const data = recordPicture(request, loadedLab(code, lab.exports[0], ''))
  const run = new PictureRun(scene, request.spec, data)
  const { parts } = run.caption()
  const cells = compareRuns([run]).map(({ value, cells: [cell] }) => ({ ...cell, text: `${cell.text} ${value}` }))
  const marks = scene.viewProps
    ?.gridOf?.(run)
    .rows.flatMap((row) => row.cells.map((tone) => ({ text: row.label, tone })))
  const orange = [...parts, ...cells, ...(marks ?? [])].filter(({ tone }) => tone === 'bad').map(({ text }) => text)
  return {
    caption: parts.map(({ text }) => text).join(''),
    numbers: cells.map(({ text }) => text),
    // Gossip's view draws duplicates in orange, because they're waste even when the code is correct.
    faults: orange.filter((text) => !text.endsWith('duplicates')),
    stoppedBy: data.stoppedBy,
    firstNode: run.recording.inspectionAt(0, run.time),
  }
}

/** In these scenes, a single run of the starter does nothing that correct code couldn't. */
const showsNoFault = ['secret', 'restart', 'choose', 'attack'].map((task) => `05-eclipse/${task}`)

const sampled = sample(labs, ({ id }) => ['03-gossip', '04-partitions', '10-swarm'].includes(id))

describe.each(sampled)('$id', (lab) => {
  const tasks = lab.tasks.map(({ id }) => id)

  test('every scene belongs to a task', async () => {
    expect(Object.keys((await pictureOf(lab)).tasks ?? {}).filter((id) => !tasks.includes(id))).toEqual([])
  })

  test.each(tasks)('the picture for %s marks a fault in the starter and none in the solution', async (task) => {
    const starter = await draw(lab.id, task, 'labs')
    const solution = await draw(lab.id, task, 'solutions')
    expect(starter.stoppedBy).toBeUndefined()
    expect(solution.stoppedBy).toBeUndefined()
    expect(starter.caption + solution.caption).not.toMatch(/NaN|undefined|Infinity|–|\]\(/)
    expect([solution.caption, solution.numbers]).not.toEqual([starter.caption, starter.numbers])
    expect(solution.faults).toEqual([])
    if (!showsNoFault.includes(`${lab.id}/${task}`)) expect(starter.faults).not.toEqual([])
  })
})

describe.each(sampled.filter(({ id }) => id >= '09'))('the core of $id', (lab) => {
  const core = lab.tasks.filter(({ tier }) => tier === 'core').map(({ id }) => id)
  const codeAfter = (task: string) => importLabCode(answerVersions(lab)[core.indexOf(task)].get(lab.files[0]).text)

  test.each(core.slice(1))('the picture for %s marks a fault with the earlier answers', async (task) => {
    const { faults } = await drawCode(lab, task, await codeAfter(core[core.indexOf(task) - 1]))
    expect(faults).not.toEqual([])
  })

  test.each(core)("the picture for %s marks no fault with that task's answer", async (task) => {
    expect((await drawCode(lab, task, await codeAfter(task))).faults).toEqual([])
  })

  test('the results mark no fault without the stretch tasks', async () => {
    expect((await drawCode(lab, 'results', await codeAfter(core.at(-1)))).faults).toEqual([])
  })
})

test.each([
  ['02-discovery', 'silence', 'keep 0 connections'],
  ['04-partitions', 'laws', '4 of 4 conflicts'],
  ['04-partitions', 'heal', '2 of 2 writes'],
  ['05-eclipse', 'place', 'take 0 extra slots'],
  ['06b-kademlia', 'alpha', 'at most 3 requests'],
  ['06b-kademlia', 'eviction', '3 of 3 requests'],
  ['08-dos', 'bucket', `should admit 22. Your node serves ${8 + 4 + 2 + 8} of 48`],
  ['08-dos', 'forgive', `40 requests should pass. Your node serves ${5 * 8} of 60`],
  ['10-swarm', 'partners', '16 of 16'],
  ['11-records', 'swap', '4 of 4 puts'],
  ['14-storage', 'sites', 'destroy 3 of 12'],
])('with correct code, the caption of %s/%s says "%s"', async (lab, task, finding) => {
  expect((await draw(lab, task, 'solutions')).caption).toContain(finding)
})

test.each([
  ['04-partitions', 'merge', 'merge'],
  ['06a-multiaddr', 'parse', 'parseMultiaddr'],
  ['06b-kademlia', 'closest', 'closestContacts'],
  ['12-onion', 'wrap', 'wrap'],
  ['13-agreement', 'quorum', 'quorumOf'],
])('%s/%s counts no example as correct when %s throws or returns junk', async (lab, task, name) => {
  for (const junk of [() => null, () => [null, 7], () => JSON.parse('{')])
    expect((await draw(lab, task, 'solutions', { [name]: junk })).caption).toMatch(/\b0 of \d/)
})

test('04-partitions/laws shows a conflict that fails when merge treats a tombstone as an empty string', async () => {
  const merge = ([mine], [theirs]) => [(theirs.value ?? '') > (mine.value ?? '') ? theirs : mine]
  expect((await draw('04-partitions', 'laws', 'solutions', { merge })).caption).toContain('3 of 4 conflicts')
})

test("05-eclipse/test draws the botnet's evictions in the attacker's color, and never the honest peers", async () => {
  expect((await draw('05-eclipse', 'test', 'labs')).faults).toEqual(['forces 11 evictions', '11 evicted'])
})

test("08-dos/answer doesn't queue the requests that the starter ignores", async () => {
  expect((await draw('08-dos', 'answer', 'labs')).firstNode.queue).toEqual([])
})

test('08-dos/bucket marks each request that a server without a limit should have rejected', async () => {
  const { GuardedServer: Solution } = await load('solutions/08-dos/dos.ts')
  class GuardedServer extends Solution {
    constructor(host, options) {
      super(host, { ...options, burst: 100 })
    }
  }
  const { faults } = await draw('08-dos', 'bucket', 'solutions', { GuardedServer })
  expect(faults).toContain('serves 48 of 48 requests')
  expect(faults.filter((row) => row === 'at 1 s')).toHaveLength(12 - 8)
})
