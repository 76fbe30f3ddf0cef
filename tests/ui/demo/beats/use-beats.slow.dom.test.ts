import { expect, test } from 'vitest'
import { demoEntry, labEntry, privateLabsEntry, shownCodeEntry } from '../../../../stage/protocol/messages.ts'
import { pass, pressKey } from '../../support/page.ts'
import { fanouts, open, set } from './open-demo.ts'

test('shows no results before the first press', async () => {
  expect((await open()).results()).toEqual(['?', '?'])
})

test("withholds a caption's result until its beat ends", async () => {
  const { next, caption } = await open()
  await next()
  expect(caption()).toBe('Fanout 1.')
  await pass(6000)
  expect(caption()).toBe('Fanout 1. It reaches 10%.')
})

test('the script waits for a beat while it is computed, playing, or paused', async () => {
  const { next, finishRun, page, pendingRun } = await open({ isComputed: false })
  const states = []
  for (const change of [next, finishRun, page.vm.player.togglePlay, page.vm.player.togglePlay, () => pass(6000)]) {
    await change()
    await pass(200)
    states.push(pendingRun()?.state)
  }
  expect(states).toEqual(['computing', 'playing', 'paused', 'playing', undefined])
})

test('after a jump to the last beat, the script also waits for the earlier runs', async () => {
  const { next, finishRun, pendingRun, results } = await open({ isComputed: false })
  await next()
  await pass(5000)
  await next(2)
  await finishRun()
  expect([results(), pendingRun()?.press]).toEqual([['?', '?'], 1])
  await finishRun()
  expect([results(), pendingRun()]).toEqual([['10%', '90%'], undefined])
})

test('reports how much of a beat has played, and skips to its result', async () => {
  const { next, caption, pendingRun } = await open({ beats: [{ ...fanouts[1], caption: '**A.** B.', from: 100 }] })
  await next()
  await pass(2500)
  expect(pendingRun()?.played).toBeCloseTo(0.5, 1)
  pendingRun().skip()
  await pass(1)
  expect([caption(), pendingRun()]).toEqual(['A. B.', undefined])
})

test("the script doesn't wait for a run that failed", async () => {
  const { next, page, pendingRun } = await open({ isComputed: false })
  await next()
  page.vm.player.stop()
  await pass(1)
  expect(pendingRun()).toBeUndefined()
})

test("keeps an earlier beat's final result even if the presenter cut it short", async () => {
  const { next, results } = await open()
  await next(3)
  expect(results()).toEqual(['10%', '90%'])
})

const labBeats = [fanouts[0], { label: 'Built-in', builtIn: true, caption: 'The goal.' }]

test("a built-in beat runs outside the lab's sandbox", async () => {
  const { workers } = await open({ beats: labBeats, protocol: 'lab' })
  expect(workers.map(({ lab }) => lab)).toEqual(['03-gossip', undefined])
})

test("saving the lab file reruns the student's beat while the built-in beat is on screen", async () => {
  const { workers, next, tell } = await open({ beats: labBeats, protocol: 'lab' })
  await tell(labEntry('03-gossip'), 'starter')
  await next(3)
  await tell(labEntry('03-gossip'), 'edited')
  expect(workers.at(-1).lab).toBe('03-gossip')
})

test('after the lab, Next skips the beat that would run the empty starter', async () => {
  const options = { beats: labBeats, protocol: 'lab', frontmatter: { followsLab: true }, isComputed: false }
  const { page, next, previous } = await open(options)
  const position = () => page.get('.beat-stage').attributes('data-beat')
  await next()
  expect(position()).toBe('2')
  expect(page.findAll('.result')).toHaveLength(1)
  await previous()
  expect(position()).toBe('0')
})

test("follows a state that was published before its lab's beat came back, without calling it a what-if", async () => {
  const { page, tell, caption } = await open({ beats: labBeats, protocol: 'lab' })
  await tell(privateLabsEntry, true)
  const state = { specs: [page.vm.player.spec.value], playhead: 0, isPlaying: false, speed: 1, beat: 0 }
  await tell(shownCodeEntry, { '03-gossip': 'own 1' })
  await tell(demoEntry(1), state)
  expect(page.vm.player.spec.value.lab).toBe('03-gossip')
  expect(caption()).toBe('This network runs code that the presenter wrote.')
})

test("follows a state that was published before its lab's beat was skipped, without running the lab", async () => {
  const { page, tell } = await open({ beats: labBeats, protocol: 'lab' })
  const state = { specs: [page.vm.player.spec.value], playhead: 0, isPlaying: false, speed: 1, beat: 1 }
  await tell(privateLabsEntry, true)
  await tell(demoEntry(1), state)
  expect(page.vm.player.spec.value.lab).toBeUndefined()
})

test('a shared demo without a built-in beat says that it runs the starter', async () => {
  const beats = [{ label: 'Your lab file', caption: '**Your code.** It runs.' }]
  const { page, tell, next, caption } = await open({ beats, protocol: 'lab' })
  await tell(privateLabsEntry, true)
  await next(2)
  expect(caption()).toBe('Starter code. It runs.')
  expect(page.text()).not.toContain('Your')
})

test('leaves the slide only after the last beat has shown its result', async () => {
  const { next, deck } = await open()
  await next(3)
  expect(deck.next).not.toHaveBeenCalled()
  await next()
  expect(deck.next).toHaveBeenCalledOnce()
})

test('lets the presenter leave a slide whose run never finishes', async () => {
  const { next, deck } = await open({ isComputed: false })
  await next()
  await pass(5000)
  await next(3)
  expect(deck.next).toHaveBeenCalledOnce()
})

test.each([1, 9])('plays only the first beat after %i presses before its run was ready', async (presses) => {
  const { next, finishRun, results } = await open({ isComputed: false })
  await next(presses)
  await finishRun()
  await pass(6000)
  expect(results()).toEqual(['10%', '?'])
})

test('Previous returns to the last frame of the earlier beat without computing it again', async () => {
  const { next, previous, results, workers } = await open()
  await next(2)
  await previous()
  expect(results()).toEqual(['10%', '?'])
  expect(workers.flatMap(({ asked }) => asked)).toHaveLength(2)
})

test('stops at `until`, and continues the same run from there', async () => {
  const { next, page } = await open({ beats: [{ caption: 'First', until: 120 }, { caption: 'Then' }] })
  await next()
  await pass(9000)
  expect(page.vm.player.playhead.value).toBe(120)
  await next()
  expect(page.vm.player.playhead.value).toBe(120)
})

test("a changed control adds a what-if result and withdraws the beat's caption", async () => {
  const { next, tryFanout, results, caption } = await open()
  await next(3)
  await tryFanout(3)
  expect(results()).toEqual(['10%', '90%', '100%'])
  expect(caption()).toBe('fanout: 3 instead of 2')
})

test('a what-if panel stands next to only the beat that it changes', async () => {
  const { next, tryFanout, results } = await open({ arrange: 'panels' })
  await next(3)
  await tryFanout(3)
  expect(results()).toEqual(['90%', '100%'])
})

test("a control and its what-if caption use the slide's label and range", async () => {
  const { page, tryFanout, caption } = await open({ controls: [{ name: 'fanout', label: 'peers told', max: 4 }] })
  await tryFanout(3)
  expect(page.get('.demo-control input').attributes('max')).toBe('4')
  expect(caption()).toBe('peers told: 3 instead of 1')
})

test("a menu offers only the slide's options, under the slide's names", async () => {
  const { page } = await open({ controls: [{ name: 'style', options: { push: 'tell', pull: 'ask' } }] })
  pressKey('c')
  await pass(1)
  expect(page.findAll('.demo-control option').map((option) => option.text())).toEqual(['tell', 'ask'])
})

test('a what-if ends when its control returns to a value that the slide left to the default', async () => {
  const { page } = await open({ controls: ['loss'] })
  pressKey('c')
  await pass(1)
  await page.get('.demo-control input').setValue(0.2)
  expect(page.classes()).toContain('is-what-if')
  await page.get('.demo-control input').setValue(0)
  expect(page.classes()).not.toContain('is-what-if')
})

test.each([
  [{ name: 'fanuot' }, 'Unknown control "fanuot"'],
  [{ name: 'fanout', max: 9999 }, '9999'],
  [{ name: 'fanout', min: 4, max: 2 }, 'goes from 4 to 2'],
  [{ name: 'fanout', step: 0 }, 'has a step of 0'],
  [{ name: 'style', max: 2 }, `can't have "max"`],
  [{ name: 'style', options: ['push', 'shout'] }, 'shout'],
])('names the mistake in the control %j', async (control, message) => {
  const { page } = await open({ controls: [control] })
  expect(page.get('[role=alert]').text()).toContain(message)
})

test.each([
  ["ignores a self-paced visitor's pointer until they open the controls", true],
  ["always takes a presenter's clicks", false],
])('the picture %s', async (_, isAlone) => {
  const { page } = await open()
  const { isSelfPaced } = await import('../../../../ui/votes/own-guesses.ts')
  isSelfPaced.value = isAlone
  await pass(1)
  expect(page.get('.scene').classes('ignores-pointer')).toBe(isAlone)
  pressKey('c')
  await pass(1)
  expect(page.get('.scene').classes('ignores-pointer')).toBe(false)
})

test('resetting hides the controls and every result', async () => {
  const { page, tryFanout, results } = await open()
  await tryFanout(3)
  pressKey('0')
  await pass(1)
  expect(results()).toEqual(['?', '?'])
  expect(page.find('.demo-control').exists()).toBe(false)
})

test("follows another window's beat", async () => {
  const { tell, results } = await open()
  const specs = [{ scenario: 'gossip', seed: 7, parameters: { ...set, fanout: 2 } }]
  await tell(demoEntry(1), { specs, playhead: 9000, isPlaying: false, speed: 1, beat: 2 })
  expect(results()).toEqual(['10%', '90%'])
})

test.each([
  ['finishes a beat that another window stopped updating', true, 'Fanout 1. It reaches 10%.'],
  ['leaves a beat paused if the presenter paused it', false, 'Fanout 1.'],
])('%s', async (_, isPlaying, expected) => {
  const { tell, caption } = await open()
  const specs = [{ scenario: 'gossip', seed: 7, parameters: set }]
  await tell(demoEntry(1), { specs, playhead: 20, isPlaying, speed: 1, beat: 1 })
  await pass(15_000)
  expect(caption()).toBe(expected)
})

test('starts over when the deck clears its state', async () => {
  const { next, tell, results } = await open()
  await next(3)
  await tell(demoEntry(1), null)
  expect(results()).toEqual(['?', '?'])
  await next()
  await pass(6000)
  expect(results()).toEqual(['10%', '?'])
})

test.each([
  [{ caption: '{covrage}' }, 'Beat 1 has an unknown value, {covrage}'],
  [{ caption: '{coverage@2}' }, "Beat 1 can't show {coverage@2}"],
  [{ caption: '', untill: 5 }, 'Beat 1 has an unknown field, "untill"'],
  [{ caption: '', until: '5' }, '"until" must be of type number'],
  [{ caption: '', set: { fanuot: 2 } }, 'fanuot'],
  [{ label: 'One' }, 'Beat 1 needs a "caption"'],
])('names the mistake in the beat %j', async (beat, message) => {
  const { page } = await open({ beats: [beat] })
  expect(page.get('[role=alert]').text()).toContain(message)
})

test('steps play as beats, with a result for each run', async () => {
  const { next, caption, results } = await open({ steps: [{ set: { fanout: 2 } }], headline: 'coverage', costs: [] })
  await next(3)
  expect(caption()).toBe('fanout: 2')
  const [before, after] = results().map(Number.parseFloat)
  expect(after).toBeGreaterThan(before)
})

test('a step after the finding waits for the slide’s click, and Previous undoes the two in reverse order', async () => {
  const { next, previous, deck, page } = await open({ steps: [{ set: { fanout: 2 }, afterFinding: true }] })
  deck.clicksTotal.value = 1
  deck.next.mockImplementation(() => deck.clicks.value++)
  deck.prev.mockImplementation(() => deck.clicks.value--)
  const states = []
  for (const press of [() => next(2), next, next, previous, previous]) {
    await press()
    states.push(`beat ${page.get('.beat-stage').attributes('data-beat')}, click ${deck.clicks.value}`)
  }
  expect(states).toEqual([
    'beat 1, click 0',
    'beat 1, click 1',
    'beat 2, click 1',
    'beat 1, click 1',
    'beat 1, click 0',
  ])
})

test('a control that changes during a close-up applies to the next full beat', async () => {
  const closeUp = { closeUp: true, set: { size: 12 }, caption: 'One peer.' }
  const { results, tryFanout } = await open({ beats: [closeUp, fanouts[0]] })
  expect(results()).toEqual([])
  await tryFanout(2)
  expect(results()).toEqual(['10%', '90%'])
})

test('counts beats and clicks as presses, and ignores a click that the demo has not reached', async () => {
  const { deck, next, previous } = await open()
  const { slideProgress } = await import('../../../../ui/room/clicker.ts')
  deck.clicksTotal.value = 1
  deck.clicks.value = 1
  expect(slideProgress(deck)).toEqual({ pressed: 0, total: 3 })
  await next(2)
  expect(slideProgress(deck).pressed).toBe(3)
  deck.clicks.value = 0
  await previous()
  expect(slideProgress(deck).pressed).toBe(1)
})
