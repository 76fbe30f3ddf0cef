import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { ref } from 'vue'
import { codeChosenEntry, labBoardsEntry, labEditedEntry } from '../../../../stage/protocol/lab-board.ts'
import { labEntry, privateLabsEntry, shownCodeEntry, volunteersEntry } from '../../../../stage/protocol/messages.ts'
import { mockSlide } from '../../support/host.ts'
import { settle } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'

const lab = '03-gossip'
const passes = (passedInOrder: number, isBroken = false) => ({ passedInOrder, taskCount: 10, isBroken })

async function open(followsLab = true, lab = '03-gossip') {
  const { room, tell } = await joinRoom()
  mockSlide({ frontmatter: { followsLab } })
  const { useLabBeats } = await import('../../../../ui/demo/presented/use-lab-beats.ts')
  const { default: VolunteerSelect } = await import('../../../../ui/demo/presented/VolunteerSelect.vue')
  const problem = ref<string>()
  const hasStarted = ref(false)
  let beats
  mount({
    setup() {
      beats = useLabBeats({ lab: ref(lab), problem })
      beats.followBest(() => hasStarted.value)
      return () => null
    },
  })
  async function send(...scores: object[]): Promise<void> {
    const sentCode = scores.map((score, i) => ({ number: i + 1, score }))
    await tell(
      volunteersEntry,
      sentCode.map(({ number }) => ({ id: number, number, name: '', labs: [lab] })),
    )
    await tell(labBoardsEntry, [{ lab, sentCode }])
    await settle()
  }
  const running = (): string =>
    beats.areSkipped.value ? 'nothing' : (beats.credit.value?.label.replace(/Code by |\p{Cf}/gu, '') ?? 'own file')
  return { room, tell, send, running, problem, hasStarted, list: mount(VolunteerSelect, { props: { lab } }) }
}

test.each([
  ['the code that passes the most tasks', [passes(3), passes(6), passes(4)], 'Volunteer 2'],
  ['working code instead of code that throws later', [passes(5, true), passes(2)], 'Volunteer 2'],
  ['nothing if the best code passes only the first task', [passes(1)], 'nothing'],
  ['nothing without volunteers', [], 'nothing'],
])('after the lab, a demo runs %s', async (_, scores, expected) => {
  const { send, running } = await open()
  await send(...scores)
  expect(running()).toBe(expected)
})

test("a demo runs the presenter's file before the lab", async () => {
  expect((await open(false)).running()).toBe('own file')
})

test("a demo runs the presenter's file after the lab if they have edited it", async () => {
  const { tell, running } = await open()
  await tell(labEditedEntry(lab), true)
  expect(running()).toBe('own file')
})

test('code that is playing stays until it fails, and then the next best takes over', async () => {
  const { send, running, problem, hasStarted } = await open()
  await send(passes(3))
  hasStarted.value = true
  await send(passes(3), passes(6))
  expect(running()).toBe('Volunteer 1')
  problem.value = 'Threw'
  await settle()
  expect(running()).toBe('Volunteer 2')
})

test("the presenter's choice stays when better code arrives", async () => {
  const { send, running, list } = await open()
  await send(passes(3), passes(6))
  await list.get('select').setValue('1')
  await send(passes(3), passes(6), passes(10))
  expect(running()).toBe('Volunteer 1')
})

async function openShared() {
  const demo = await open(false)
  await demo.tell(privateLabsEntry, true)
  await demo.tell(labEntry(lab), 'version')
  await demo.tell(labEditedEntry(lab), true)
  await settle()
  return demo
}

test("a shared demo skips the presenter's file, even if an earlier release saved it as their choice", async () => {
  const { tell, running } = await openShared()
  expect(running()).toBe('nothing')
  await tell(codeChosenEntry(lab), true)
  expect(running()).toBe('nothing')
})

test("a shared demo credits the presenter's file once they choose it, and no volunteer replaces it", async () => {
  const { list, send, running } = await openShared()
  expect(list.get('[value=share]').text()).toBe('My lab file (the audience can download it)')
  await list.get('select').setValue('share')
  await send(passes(10))
  expect(running()).toBe('the presenter')
})

test('sharing the latest save is a new choice', async () => {
  const { room, list } = await openShared()
  await list.get('select').setValue('share')
  const first = room.get(shownCodeEntry)
  await list.get('select').setValue('share')
  expect(room.get(shownCodeEntry)).not.toEqual(first)
})

test('code that passes only the first task runs if that is the only core task', async () => {
  const { send, running } = await open(true, '00-hello')
  await send(passes(1))
  expect(running()).not.toBe('nothing')
})
