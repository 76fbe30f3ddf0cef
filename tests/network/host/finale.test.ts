import { beforeEach, expect, test } from 'vitest'
import { Finale } from '../../../network/host/finale.ts'
import { describeStandingChange } from '../../../network/node/finale-notices.ts'
import { switchFrames } from '../../../network/wire/frames.ts'

const attacker = 99
const peer = 98
let now: number
let online: { address: number; name: string; isBot: boolean; isAtHead: boolean }[]
let recoveries: Map<string, object>
let finale: Finale

const join = (...names: string[]) => {
  for (const name of names)
    online.push({ address: online.length + 1, name, isBot: name.startsWith('Bot'), isAtHead: true })
}
const atHead = (...names: string[]) =>
  (online = online.map((each) => ({ ...each, isAtHead: names.includes(each.name) })))
const snapshot = () => finale.snapshot([])
const racers = () => snapshot().round?.racers.map(({ name }) => name)
const results = (field: string) => Object.fromEntries(snapshot().recoveries.map((row) => [row.name, row[field]]))
const attack = () => finale.control({ hasAttackers: true })

function restart() {
  const host = {
    now: () => now,
    height: () => 7,
    commonHeight: () => 5,
    participants: () => online,
    isAttacker: (address) => address === attacker,
    arePeers: (_from, to) => to === peer,
  }
  finale = new Finale(host, recoveries)
}

function wait(seconds: number) {
  for (let i = 0; i < seconds; i++) {
    now += 1000
    finale.update()
  }
}

beforeEach(() => {
  now = 0
  online = []
  recoveries = new Map()
  restart()
  join('Ada', 'Bo', 'Cy', 'Di')
  wait(5)
})

test('gives each half one round, then ends, and adds a round for a latecomer but not for a bot', () => {
  join('Bot 1', 'Bot 2')
  attack()
  wait(69)
  expect(racers()).toEqual(['Ada', 'Bo', 'Bot 1'])
  wait(1)
  expect(racers()).toEqual(['Cy', 'Di', 'Bot 2'])
  join('Bot 3')
  wait(70)
  expect(snapshot()).toMatchObject({ round: null, isAttackComplete: true })
  join('Ed')
  wait(5)
  expect(racers()).toEqual(['Bot 3', 'Ed'])
})

test('counts down the jam and then the recovery, and times each victim from the end of the jam', () => {
  attack()
  wait(5)
  atHead()
  expect(snapshot().round).toMatchObject({ isJammed: true, remainingMs: 30_000 })
  wait(33)
  atHead('Bo')
  wait(10)
  atHead('Ada', 'Bo')
  wait(1)
  expect(snapshot().round).toMatchObject({ isJammed: false, remainingMs: 21_000 })
  expect(results('attack')).toEqual({ Ada: 14, Bo: 4 })
})

test('saves a node that is behind for the second round, and says why each node has no time', () => {
  atHead('Bo', 'Cy', 'Di')
  attack()
  expect(racers()).toEqual(['Bo', 'Cy'])
  atHead()
  online = online.filter(({ name }) => name !== 'Cy')
  wait(140)
  expect(results('attack')).toEqual({ Ada: 'behind', Bo: 'not-yet', Cy: 'left', Di: 'behind' })
})

test('after a restart, repeats the interrupted round once its nodes are back', () => {
  attack()
  wait(80)
  const everyone = online.splice(0)
  restart()
  attack()
  wait(20)
  expect(snapshot()).toMatchObject({ round: null, isAttackComplete: false })
  online = everyone.slice(3)
  wait(2)
  online = everyone
  wait(3)
  expect(racers()).toEqual(['Cy', 'Di'])
  expect(snapshot().round).toMatchObject({ number: 2, remainingMs: 35_000 })
})

test("repeats a round that the host slept through, and doesn't hold it against the victims", () => {
  attack()
  now += 600_000
  wait(5)
  expect(snapshot()).toMatchObject({ recoveries: [], round: { number: 1, remainingMs: 35_000 } })
})

test('draws again if all victims leave', () => {
  attack()
  online = online.slice(2)
  wait(1)
  expect(racers()).toEqual(['Cy'])
})

test('keeps the results when the presenter stops early and steps back into the attack', () => {
  attack()
  atHead('Ada', 'Cy')
  wait(110)
  finale.control({})
  attack()
  expect(snapshot().round!.number).toBe(1)
  finale.control({})
  expect(results('attack')).toEqual({ Ada: 1, Bo: 'not-yet', Cy: 1, Di: 'cut-short' })
})

test('times the way back from the moment that a partition heals', () => {
  atHead('Ada', 'Bo', 'Cy')
  finale.control({ isPartitioned: true })
  atHead('Ada')
  wait(30)
  finale.control({})
  wait(6)
  finale.control({})
  atHead('Ada', 'Bo')
  wait(5)
  expect(results('partition')).toEqual({ Ada: 0, Bo: 7, Cy: 'not-yet', Di: 'behind' })
})

test('says who has answered each victim in the last ten seconds', () => {
  const answers = () => snapshot().round!.racers.map(({ answeredBy }) => answeredBy)
  attack()
  for (const [from, to] of [
    [attacker, 1],
    [3, 2],
    [attacker, 2],
  ])
    finale.onDeliver(from, to, { type: 'sync/status' })
  wait(9)
  expect(answers()).toEqual(['attackers', 'honest'])
  wait(1)
  expect(answers()).toEqual(['nobody', 'nobody'])
})

test('leaves out a removed participant', () => {
  attack()
  wait(40)
  expect(finale.snapshot([1])).toMatchObject({ recoveries: [{ name: 'Bo' }], round: { racers: [{ name: 'Bo' }] } })
})

test.each([
  ['a hello to a stranger', true, 15, 50, { type: 'sync/hello' }],
  ['a status request to an attacker', true, 15, attacker, { type: 'sync/get-status' }],
  ['a hello before its connections time out', false, 14, 50, { type: 'sync/hello' }],
  ['a hello to an attacker', false, 15, attacker, { type: 'sync/hello' }],
  ['a request to a peer', false, 15, peer, { type: 'sync/get-status' }],
  ['discovery', false, 15, 50, { type: 'peers/hello' }],
  ['a status', false, 15, 50, { type: 'sync/status' }],
  ['a refusal', false, 15, 50, { type: 'sync/busy' }],
  ['an upload', false, 15, 50, { type: 'sync/blocks', blocks: [] }],
])('counts %s as a search for the chain: %s', (_what, isSearch, seconds, to, message) => {
  attack()
  wait(seconds)
  finale.onSend(1, to, message)
  wait(25)
  expect(results('defense')).toEqual({ Ada: isSearch ? undefined : 'none', Bo: 'none' })
})

test('ignores the requests of an earlier attack, and those after an honest node has answered', () => {
  attack()
  wait(15)
  finale.onSend(1, 50, { type: 'sync/hello' })
  finale.control({})
  attack()
  wait(15)
  finale.onDeliver(3, 1, { type: 'sync/status' })
  finale.onDeliver(3, 2, { type: 'gossip/rumor' })
  for (const from of [1, 2]) finale.onSend(from, 50, { type: 'sync/hello' })
  wait(20)
  expect(results('defense')).toEqual({ Ada: 'none', Bo: undefined })
})

test.each([
  [3, 'anchors'],
  [attacker, undefined],
])('takes node %i for an anchor only if it is honest and supplied a block before the jam', (supplier, defense) => {
  const payload = { parent: '0'.repeat(64), height: 1, slot: 1, posts: [], signature: 'a'.repeat(128) }
  finale.onDeliver(supplier, 1, { type: 'gossip/rumor', payload })
  attack()
  finale.onDeliver(supplier, 2, { type: 'gossip/rumor', payload })
  for (const seconds of [15, 1, 1]) {
    wait(seconds)
    for (const from of [1, 2]) finale.onSend(from, supplier, { type: 'sync/get-status' })
  }
  wait(20)
  expect(results('defense')).toEqual({ Ada: defense, Bo: undefined })
})

test("doesn't count the host's sleep as healing time, and keeps those results through the attack", () => {
  finale.control({ isPartitioned: true })
  expect(snapshot().healing).toBeNull()
  atHead('Ada', 'Cy', 'Di')
  finale.control({})
  wait(3)
  now += 600_000
  atHead('Bo')
  wait(2)
  expect(snapshot().healing).toEqual({ forkHeight: 5, elapsedMs: 4000 })
  attack()
  wait(40)
  expect(snapshot()).toMatchObject({ healing: null, round: { cutOffHeight: 7 } })
  expect(results('partition')).toEqual({ Ada: 0, Bo: 3, Cy: 0, Di: 0 })
})

test.each([
  ['the presenter repeats the fault', () => {}, 'behind'],
  ['the host restarts', restart, 'not-yet'],
])('blames only a node that is known to have been behind, if %s during a partition', (_event, event, outcome) => {
  atHead('Ada')
  finale.control({ isPartitioned: true })
  atHead()
  event()
  finale.control({ isPartitioned: true })
  finale.control({})
  expect(results('partition')).toMatchObject({ Ada: 'not-yet', Bo: outcome })
})

test('records nothing if the presenter stops during the jam, and never replaces a time with "cut short"', () => {
  attack()
  wait(34)
  finale.control({})
  expect(snapshot()).toMatchObject({ recoveries: [], isAttackComplete: false })
  attack()
  atHead('Ada')
  wait(35)
  finale.control({})
  expect(results('attack')).toEqual({ Ada: 1, Bo: 'cut-short' })
})

test('caps the time at the limit if an update is late, and names no defense for a node that left', () => {
  attack()
  atHead()
  wait(69)
  atHead('Ada')
  online = online.filter(({ name }) => name !== 'Bo')
  now += 4000
  wait(1)
  expect(results('attack')).toEqual({ Ada: 35, Bo: 'left' })
  expect(results('defense')).toEqual({ Ada: 'none', Bo: undefined })
})

/** Returns a function that gives a node's notice since the previous call. */
function followNode(address: number): () => string | undefined {
  let standing
  return () => {
    const before = standing
    standing = finale.standing(address)
    expect(switchFrames.has({ type: 'tick', time: now, finale: standing })).toBe(true)
    return describeStandingChange(before, standing)
  }
}

test('tells only the victims that they are cut off, and gives each its own result once', () => {
  const [ada, bo, cy] = [1, 2, 3].map(followNode)
  attack()
  atHead()
  expect(ada()).toBe('Attack: your node is cut off from every honest peer.')
  expect(cy()).toBeUndefined()
  wait(38)
  expect(ada()).toContain('The jam has lifted')
  atHead('Ada')
  wait(1)
  expect(ada()).toBe('Result of the attack: your node was back at the head in 4 s.')
  wait(31)
  expect(ada()).toBeUndefined()
  expect(bo()).toBe("Result of the attack: your node didn't get back. Next time, add feelers.")
  expect(cy()).toContain('is cut off')
  finale.control({})
  expect(cy()).toBe('Your node is no longer cut off.')
})

test('tells each side of a partition how it fared', () => {
  const [ada, bo] = [1, 2].map(followNode)
  finale.control({ isPartitioned: true })
  expect(bo()).toContain('cut off from half of the network')
  atHead('Ada')
  finale.control({})
  expect(ada()).toBe('Result of the partition: your node stayed at the head.')
  expect(bo()).toContain('has to reach the longer chain')
  wait(2)
  atHead('Ada', 'Bo')
  wait(1)
  expect(bo()).toBe('Result of the partition: your node was back at the head in 3 s.')
})
