/** Soak tests for a storage node, a reader, and an owner. Signing is slow, so the workloads reuse signatures. */
import type { Data, RunSpec } from '@peerlab/engine'
import { bep44Records, ipnsRecords } from '@peerlab/engine/protocols'
import {
  clockSoak,
  growthSoak,
  offline,
  Schedule,
  volumeSoak,
  type Draw,
  type RepeatStep,
} from '@peerlab/engine/judging'
import {
  limitsRepublishing,
  readsLatestVersion,
  republishes,
  resumesAfterRestart,
  storageProperties,
} from './properties.ts'
import { ascii, ExternalOwner, messageFor, run, sender, storageNode, type InjectedRequest } from './runs.ts'

// The limits in the README.
const remembers = { count: 550, time: bep44Records.lifetime }

/**
 * Sequence numbers just below and above the boundaries at which a number gains a digit or an integer type overflows.
 */
const sequences = [9, 10, 255, 256, 65_535, 65_536, 2 ** 31 - 1, 2 ** 31, 2 ** 32, 2 ** 32 + 1, 2 ** 53 - 1]

const receive = (message: { readonly [field: string]: Data }, delay = 0): RepeatStep => [
  'inject',
  { from: sender, to: storageNode, message: { ...message, requestId: `$n*8+${delay}` } },
  delay,
]
const inOrder = (...requests: readonly InjectedRequest[]) => requests.map((each, i) => receive(messageFor(each), i))

const update: RepeatStep = ['update', {}]

export function soak(draw: Draw) {
  const storage = storageSoaks(draw.seed('soak'))
  const owner = ownerSoaks(draw.seed('soak'))
  return { ...storage, ...owner, restart: [...owner.restart, ...storage.restart] }
}

/** Operations are functions, so that nothing is signed until a test runs. */
function storageSoaks(seed: number) {
  const spec: RunSpec = run(seed, { latency: 0 }, [offline(0, 0), offline(sender, sender)])
  const base = {
    spec,
    unit: 'operations',
    every: 10,
    settle: 1000,
    nodes: [storageNode],
    properties: storageProperties,
  }
  const owner = new ExternalOwner(seed)
  // Most records share one owner, and every fourth record has its own owner.
  const ownerOf = (n: number) => (n % 4 === 3 ? new ExternalOwner(seed, `owner ${n}`) : owner)
  const nameOf = (n: number) => ({ publicKey: ownerOf(n).keys.publicKey, salt: ascii(`r${n}`) })
  const store = (n: number) => inOrder({ put: ownerOf(n).signs(2, `text ${n}`, `r${n}`) })
  const get = (n: number) => inOrder({ get: nameOf(n) })

  /** Each version replaces the previous version, which the node must then reject. */
  const climb = (requests: (older: number, newer: number) => readonly InjectedRequest[]) =>
    new Schedule().run(
      (n) => inOrder(...requests(sequences[n]!, sequences[n + 1]!), { get: owner.signs(sequences[n]!) }),
      sequences.length - 1,
      10,
      () => 'Sequence numbers can be as high as 2^53 - 1',
    )
  // This record has its own owner and isn't at the size limit, because salts and limits belong to later tasks.
  const long = (end: string) => new ExternalOwner(seed, 'long').signs(1, end.padStart(990, 'x'))
  const rejected = { publicKey: owner.keys.publicKey, salt: '$n:8', sequence: 3, value: '$n:8', signature: '$n:8' }
  const junk = [
    receive({ type: 'put', record: rejected }),
    receive({ type: 'get', publicKey: '$n:32', salt: '$n:8' }, 1),
  ]
  const tampered = () =>
    inOrder({ put: long('a') }, { put: { ...long('a'), value: long('b').value } }, { get: long('a') })

  const expiry = new Schedule()
  const { lifetime } = bep44Records
  // Each batch of records is still unexpired when a 32-bit clock overflows: first a microsecond clock, and then a
  // millisecond clock.
  for (const time of [1000, 2 ** 31 - lifetime / 2, 2 ** 32 - lifetime / 2]) {
    const batch = {
      times: 40,
      every: 10,
      n: 0,
      by: 1,
      note: () =>
        time === 1000
          ? 'In this test, the records expire at different times.'
          : "The clock had reached a value that doesn't fit in 32 bits.",
    }
    expiry.wait(time - expiry.now).add({ ...batch, operation: store })
    expiry.wait(lifetime - 2000).add({ ...batch, operation: get })
    expiry.wait(3000).add({ ...batch, operation: get })
  }
  // A record that keeps being republished must stay, however old it is and however often it's read.
  const popular = new Schedule()
  for (let i = 0; i < 40; i++)
    popular
      .run(
        () => inOrder({ get: nameOf(0) }, { put: owner.signs(2, 'text', 'r0') }),
        1,
        10,
        () => 'This test repeats a put, which restarts the lifetime.',
      )
      .wait(ipnsRecords.lifetime - 5000)
  popular.run(get(0), 1100, 1)
  return {
    forged: [
      growthSoak({
        ...base,
        operation: junk,
        operations: 300,
        rule: 'a rejected put or a get to leave nothing behind',
      }),
      {
        ...base,
        phases: new Schedule()
          .run(store, 1, 10)
          .run(junk, 1100, 10)
          .add({ operation: get, times: 1, every: 10, n: 0, by: 0 })
          .run(() => inOrder({ put: { ...long('a'), value: long('b').value } }), 1, 10)
          .run(tampered, 1, 10).phases,
      },
    ],
    newer: [
      {
        ...base,
        phases: climb((older, newer) => [older, newer, older].map((sequence) => ({ put: owner.signs(sequence) }))).run(
          () => inOrder({ put: long('a') }, { put: long('b') }, { get: long('a') }),
          1,
          10,
          () => 'The two values differ only in their last byte',
        ).phases,
      },
      volumeSoak({
        ...base,
        unit: 'records',
        operation: store,
        // The extra records catch a node that empties its store when it's full.
        operations: remembers.count + 60,
        remembers: { ...remembers, probe: get },
      }),
    ],
    swap: [
      {
        ...base,
        phases: climb((older, newer) => [
          { put: owner.signs(older) },
          { put: owner.signs(newer), cas: older % 256 === older ? older + 256 : older % 256 },
          { put: owner.signs(newer), cas: older },
        ]).phases,
      },
    ],
    expire: [
      { ...base, phases: expiry.phases },
      { ...base, spec: run(seed, { rules: 'ipns', latency: 0 }, spec.actions), phases: popular.phases },
    ],
    // Each operation starts with a new version, so a node passes whether or not it keeps its records across a restart.
    restart: [
      clockSoak({
        ...base,
        unit: 'versions',
        operation: (n) =>
          inOrder({ put: owner.signs(n + 2) }, { put: owner.signs(n + 1) }, { get: owner.signs(n + 2) }),
        burst: 2,
      }),
    ],
  }
}

function ownerSoaks(seed: number) {
  const { announceInterval } = ipnsRecords
  const base = { unit: 'updates', settle: 1000 }
  // The only storage node is a built-in one that doesn't verify signatures, which saves time.
  const spec = run(seed, { rules: 'ipns', liars: 1, latency: 0 }, [offline(sender, sender)])
  const restarts = new Schedule().run([update], 260, 100)
  for (const time of [60_000, 2 ** 31, 2 ** 32]) {
    // Restart twice, because the first restart might damage the storage that the node reads after the second restart.
    restarts.restartAt(time - 2000, [0]).restartAt(time - 1000, [0])
    restarts.wait(2.5 * announceInterval).run([update], 2, 100)
  }
  const reader = 4
  const reads = [update, ...Array.from({ length: 20 }, (_, i): RepeatStep => ['read', { node: reader }, 10 + 10 * i])]
  return {
    read: [
      {
        ...base,
        spec: run(seed, { stores: 3, liars: 2, answers: 3, latency: 2 }),
        // After the restart, the malicious nodes keep serving version 9, which sorts after version 10 as text.
        phases: new Schedule().run(reads, 7, 300).restartAt(4000, [1, 2, 3]).run(reads, 7, 300).phases,
        properties: [readsLatestVersion],
      },
    ],
    announce: [
      {
        ...base,
        spec,
        phases: new Schedule()
          .run([update], 20, 100)
          .wait(900.5 * announceInterval)
          .run([update], 1, 100).phases,
        properties: [republishes, limitsRepublishing],
      },
    ],
    restart: [{ ...base, spec, phases: restarts.phases, properties: [resumesAfterRestart, republishes] }],
  }
}
