import type { Address, Host, Message } from '@peerlab/engine'
import { each, gather, LocalSubject, received, type Reaction } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'

type Handler = (host: Host, from: Address) => void

/** Checks how node 1 reacts to node 0's hello. */
function check(reaction: Reaction, ...steps: Handler[]) {
  const Hello = function (host: Host) {
    return { onMessage: (from: Address) => steps.forEach((step) => step(host, from)) }
  }
  const evidence = gather({ scenario: 'hello', seed: 1 }, new LocalSubject({ Hello }), 'Hello')
  return each(
    'reacts',
    (run) => received(run, 'hello', { node: 1 }),
    () => reaction,
  ).check(evidence)
}

const reply =
  (type: string, n = 1): Handler =>
  (host, from) =>
    host.send(from, { type, n, extra: true } as Message)
const report =
  (name: string, detail = {}): Handler =>
  (host) =>
    host.report(name, detail)
const sends = { to: 0, message: { type: 'welcome', n: 1 } }

test.each<[string, Reaction, Handler[]]>([
  ['extra fields and other packets', { sends }, [reply('bye'), reply('welcome')]],
  ['the exact number of packets', { sends, packets: 2 }, [reply('welcome'), reply('welcome')]],
  ['a packet that differs from the forbidden one', { neverSends: sends }, [reply('welcome', 2)]],
  ['a report with extra fields', { reports: { name: 'met', fields: { n: 1 } } }, [report('met', { n: 1, m: 2 })]],
  ['a correct rejection', { rejects: true }, [report('malformed', { type: 'hello' })]],
  ['a rejection that adds a reason', { rejects: true }, [report('malformed', { type: 'hello', reason: 'too long' })]],
])('accepts %s', (_, reaction, steps) => {
  expect(check(reaction, ...steps)).toBeUndefined()
})

test.each<[string, Reaction, Handler[]]>([
  ['sent nothing', { sends }, []],
  ['sent welcome to node 0 with n: 2', { sends }, [reply('welcome', 2)]],
  ['sent welcome to node 0', { sends: { ...sends, to: 2 } }, [reply('welcome')]],
  ['sent it once', { sends, packets: 2 }, [reply('welcome')]],
  ['sent it 2 times', { sends, packets: 1 }, [reply('welcome'), reply('welcome')]],
  ['sent welcome to node 0, and sent bye to node 0', { sends, packets: 1 }, [reply('welcome'), reply('bye')]],
  ['sent bye to node 0', { packets: 0 }, [reply('bye')]],
  ['sent ping to node 0', { neverSends: { message: 'ping' } }, [reply('bye'), reply('ping')]],
  ["reported 'mte' with {} instead", { reports: { name: 'met' } }, [report('mte')]],
  ["reported 'met' with { m: 2 }", { reports: { name: 'met', exactly: {} } }, [report('met', { m: 2 })]],
  ["reported 'met' with {}", { neverReports: 'met' }, [report('met')]],
  ['did not report it', { rejects: true }, []],
])('fails a handler that %s', (did, reaction, steps) => {
  expect(check(reaction, ...steps)?.happened.replace(/.*? and /, '')).toBe(did)
})

test.each<[string, Reaction, Handler]>([
  ['send welcome with n: 1', { sends }, reply('welcome', 2)],
  ["report 'met' with n: 1", { reports: { name: 'met', fields: { m: 1, n: 1 } } }, report('met', { m: 1, n: 2 })],
  ['accept this valid message', { sends }, report('malformed')],
  ['greet the peer', { sends }, reply('bye')],
])('the headline asks only for what went wrong: %s', (should, reaction, step) => {
  expect(check({ ...reaction, should: 'greet the peer' }, step)?.sentence?.should).toBe(`Node 1 should ${should}`)
})
