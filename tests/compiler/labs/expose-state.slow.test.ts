import { LocalSubject, stateLimits, type StateValue, type Subject } from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'
import { loadScript } from '../../../ui/player/load-script.ts'
import { isolatedSource } from '../../cli/grading/isolated.ts'
import { compileLab } from '../../support/compile-lab.ts'

const source = `
import { sha256 } from '@peerlab/engine/lab'
const limit = 8
export let handled = 0
const cache = new Map<string, number>()
class Base { #id = 1; static #instances = 0; constructor() { Base.#instances++ } }
export class Node extends Base {
  #id = 2n
  #peers = new Set([5, 6])
  digest = sha256(new Uint8Array()).slice(0, 2)
  counts = Int32Array.of(limit)
  loop: any = { get trap() { throw new Error('ran a getter') } }
  log: number[] = []
  constructor(readonly host: any) { super(); this.loop.owner = this }
  onTimer(name: string) {
    cache.set(name, ++handled)
    this.host.storage.set('last', name)
    if (name === 'flood') this.log = Array.from({ length: 50_000 }, (_, i) => i)
  }
}`

const closureSource = `
import { ServiceLine } from '@peerlab/engine/lab'
function makeLog() {
  const names: string[] = []
  const unused = 1
  function add(name: string) { names.push(name) }
  return { add, unused }
}
const makeCounter = (ticksSoFar: number) => () => ++ticksSoFar
const tick = makeCounter(0)
export class Node {
  #log = makeLog()
  #line: ServiceLine
  remember: (name: string) => void
  constructor(host: any) {
    const seen = new Set<string>()
    this.remember = (name) => void seen.add(name)
    this.#line = new ServiceLine(host, { work: 1 })
  }
  onTimer(name: string) {
    this.#log.add(name)
    this.remember(name)
    this.#line.serve(5 as any, tick())
  }
}`

async function inBrowser(text: string): Promise<Subject> {
  const { run } = loadScript((await compileLab({ 'lab.ts': text })).code)
  return new LocalSubject(run())
}

function simplify(value: StateValue): unknown {
  if (typeof value !== 'object' || value === null) return value
  return value.kind === 'text' ? value.text : value.entries.map((entry) => entry.map(simplify))
}

describe.each([
  ['the sandbox', isolatedSource],
  ['the browser', inBrowser],
])('a node compiled for %s', (_, load) => {
  async function start(timer: string, text = source): Promise<Subject> {
    const subject = await load(text)
    subject.create({
      class: 'Node',
      node: 0,
      address: 9,
      neighbors: [],
      stream: [1, 2, 3, 4],
      storage: [],
      options: {},
    })
    expect(subject.deliver(0, { kind: 'timer', now: 0, name: timer })).toMatchObject({ ok: true })
    return subject
  }

  test('exposes private fields, module variables, and storage without running getters', async () => {
    const { fields, variables, storage } = (await start('tick')).inspect!(0)!
    expect(simplify(fields)).toEqual(
      expect.arrayContaining([
        ['host', '(host)'],
        ['#id', 1],
        ['#id', '2n'],
        [
          '#peers',
          [
            [0, 5],
            [1, 6],
          ],
        ],
        ['digest', 'Uint8Array(2) e3b0'],
        ['counts', [[0, 8]]],
        [
          'loop',
          [
            ['trap', '(getter)'],
            ['owner', '(circular reference to Node)'],
          ],
        ],
      ]),
    )
    expect(simplify(variables)).toEqual([
      ['handled', 1],
      ['cache', [['tick', 1]]],
      ['Base', [['#instances', 1]]],
    ])
    expect(simplify(storage)).toEqual([['last', 'tick']])
  })

  test('exposes the variables of closures and the state of library objects', async () => {
    const { fields, variables } = (await start('tick', closureSource)).inspect!(0)!
    expect(Object.fromEntries(simplify(fields) as [string, unknown][])).toEqual({
      remember: [['seen', [[0, 'tick']]]],
      '#log': [
        ['add', '(function)'],
        ['unused', 1],
        ['names', [[0, 'tick']]],
      ],
      '#line': expect.arrayContaining([['#current', expect.arrayContaining([['number', 1]])]]),
    })
    expect(simplify(variables)).toEqual([['tick', [['ticksSoFar', 1]]]])
  })

  test("a snapshot truncates a large collection, but reports the collection's full size", async () => {
    const subject = await start('flood')
    const [, log] = subject.inspect!(0)!.fields.entries.find(([key]) => key === 'log')!
    expect(log).toMatchObject({ size: 50_000, entries: { length: stateLimits.entriesPerCollection } })
    expect(subject.measure!(0)!.entries).toBe(50_018)
    subject.remove(0)
    expect([subject.inspect!(0), subject.measure!(0)]).toEqual([undefined, undefined])
  })
})
