import { inject, received } from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'
import { draw, prose, send } from './hello-lab.ts'

describe('the earlier change of state', () => {
  const hellos = (count: number) =>
    Array.from({ length: count }, (_, i) => inject(200 * i + 1, 3, 1, { type: 'hello', id: `h${i}` }))
  const forgetful = [
    'this.seen.add(id)',
    "if (id === 'h2') this.seen.delete('h0')",
    "if (id === 'h3') this.seen.add('h00')",
  ]
  const forgot = { ...prose, forgot: { hello: 'h0' } }

  test('names the event that removed a forgotten item, and marks its line', async () => {
    const { earlier, code, figure } = await draw(forgetful, forgot, hellos(6))
    expect(earlier?.text).toMatch(/^At [45]\d\d(\.\d)? ms, `onMessage` removed hello h0 from `seen`\.$/)
    expect(figure.events[1]?.change).toBe('removes hello h0 from seen')
    expect(figure.messages[0]).toMatchObject({ label: 'hello h2', from: 3, receivedAt: 1 })
    expect(code?.line).toBe(6)
  })

  test('shows requested state at the removal, rather than at the symptom', async () => {
    const { state } = await draw(forgetful, { ...forgot, state: ['seen'] }, hellos(6))
    expect(state?.rows).toEqual([{ name: 'seen', value: '', change: 'removed "h0"' }])
  })

  test('an exception shows the removal of the item that the message is about', async () => {
    const body = ["if (id === 'h0' && this.seen.size > 0) throw new TypeError('no entry')", ...forgetful]
    const { earlier, code } = await draw(body, undefined, [
      ...hellos(4),
      inject(900, 3, 1, { type: 'hello', id: 'h0' }),
    ])
    expect(earlier?.text).toContain('removed id h0 from `seen`')
    expect(code?.line).toBe(5)
  })

  test('shows that an update left the field at issue alone', async () => {
    const { state } = await draw(
      ['this.peers ??= { a: { count: 0, since: 7 }, b: { since: 9 } }', 'this.peers.a.count++'],
      { ...prose, state: ['peer'], fields: ['since'] },
      hellos(2),
    )
    expect(state?.rows[0]?.change).toBe('a: since still 7')
  })

  test.each([
    ['h0', /with the value 70\. At [23]\d\d ms, `onMessage` removed it\.$/],
    ['h9', /which still had it/],
  ])('if the failing call deletes %s and then adds h0, the clue about h0 matches %s', async (key, text) => {
    const body = [`this.times.delete('${key}')`, "this.times.set('h0', 70)"]
    const withFirst = (run) => ({
      ...forgot,
      related: [received(run, 'hello').find(({ from }) => from === 3)!.event.number],
    })
    const { earlier } = await draw(body, withFirst, hellos(2), ['  times = new Map()'])
    expect(earlier?.text).toMatch(text)
  })

  test.each([
    [true, /added hello h0 to `seen`, and nothing removed it\.$/],
    [false, /added hello h0 to `seen`\.$/],
  ])('with isStale %s, the clue about a kept item matches %s', async (isStale, text) => {
    const { earlier } = await draw(['this.seen.add(id)'], { ...prose, about: { hello: 'h0' }, isStale }, hellos(3))
    expect(earlier?.text).toMatch(text)
  })

  test('says which call left the wrong value in a field', async () => {
    const body = ["if (id !== 'h3') this.n = id === 'h0' ? 5 : 7", send(7)]
    const { state } = await draw(body, { ...prose, packet: 'welcome', fields: ['n'] }, hellos(4))
    expect(state?.rows[0]?.remark).toMatch(/^unchanged since onMessage at [23]\d\d ms$/)
  })

  test('shows no state for a message that should have been rejected', async () => {
    const { note, state } = await draw(['this.seen.has(id)'], { rejects: true })
    expect(note).toContain('id: "h1"')
    expect(state).toBeUndefined()
  })

  test('shows a collection that the code reads but never fills', async () => {
    const { state } = await draw(['if (!this.seen.has(id)) this.all.push(7)'], prose, hellos(4))
    expect(state?.rows).toEqual([{ name: 'seen', value: '{}', remark: 'read, but never added to' }])
  })

  test.each([
    ['k7', 'includes "k7"'],
    ['k70', 'has no entry for "k70"'],
  ])('shows only the last lookup of a handler that gave up at %s', async (key, value) => {
    const fill = 'for (let i = 0; i < 50; i++) this.seen.add(`k${i}`)'
    const { state } = await draw([fill, "this.seen.has('k1')", `this.seen.has('${key}')`], prose, hellos(2))
    expect(state?.rows).toEqual([{ name: 'seen', value }])
  })

  test('shows the counter behind a wrong value, and no other change', async () => {
    const body = ['this.seen.add(id)', 'this.n ??= 0', "this.host.send(from, { type: 'welcome', n: ++this.n })"]
    const { state } = await draw(body, { sends: { message: { type: 'welcome', n: 1 } } }, hellos(2))
    expect(state?.rows).toEqual([{ name: 'n', value: '1', change: '2' }])
  })

  test('shows the timer that the handler set, on request', async () => {
    const { state } = await draw(['this.host.setTimer(id, 900)'], { ...prose, state: ['timers'] }, hellos(2))
    expect(state?.rows).toEqual([{ name: 'timers', value: 'set "h1" to fire in 900 ms' }])
  })

  test('finds the exact event when the state is too large to compare after each one', async () => {
    const { figure } = await draw([...forgetful, "this.padding = Array(900).fill('x'.repeat(200))"], forgot, hellos(20))
    expect(figure.messages[0]?.label).toBe('hello h2')
  })

  test("doesn't blame a removal if another field still has the item", async () => {
    const { earlier, code } = await draw([...forgetful, 'this.all.push(id)'], forgot, hellos(6))
    expect(earlier?.text).toContain('but `all` still had it')
    expect(code?.line).toBe(3)
  })

  test("doesn't blame the removal of another entry that only mentioned the item", async () => {
    const body = ["this.all = id === 'h0' ? [{ after: id }] : []"]
    expect((await draw(body, forgot, hellos(4))).earlier).toBeUndefined()
  })

  test('follows an item in one entry, although another entry still has it', async () => {
    const body = ["this.offers = { a: id < 'h2' ? [7] : [8], b: [7] }"]
    const { earlier } = await draw(body, { ...prose, forgot: { peer: 'a', piece: 7 } }, hellos(4))
    expect(earlier?.text).toMatch(/^At [45]\d\d ms, `onMessage` removed peer a's piece 7 from `offers`\.$/)
  })

  test.each([
    ['id', 'equal to message.id'],
    ["'other'", undefined],
  ])('says where the wrong value %s came from', async (value, remark) => {
    const body = [`this.host.send(from, { type: 'welcome', n: ${value} })`]
    const { state } = await draw(body, { sends: { message: { type: 'welcome', n: 2 } } })
    expect(state?.rows[0]?.remark).toBe(remark)
  })

  test('shows what a restart lost, and what was saved', async () => {
    const outage = ['crash', 'restart'].map((action, i) => ({ time: 150 + i, input: { action, with: { node: 1 } } }))
    const related = Array.from({ length: 60 }, (_, i) => i + 1)
    const { state } = await draw(['this.seen.add(id)'], { ...prose, related }, hellos(2).toSpliced(1, 0, ...outage))
    expect(state?.rows).toEqual([
      { name: 'seen', value: '{"h0"}', change: '{} after the restart' },
      { name: 'host.storage', value: '{}' },
    ])
  })

  test("doesn't mistake a counter for a numbered item", async () => {
    const body = ['this.all[0] = { count: this.seen.add(id).size }']
    expect((await draw(body, { ...prose, forgot: { piece: 2 } }, hellos(6))).earlier).toBeUndefined()
  })
})
