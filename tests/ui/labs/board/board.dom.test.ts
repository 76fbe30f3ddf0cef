import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { helpQueueEntry, spotlightEntry } from '../../../../stage/protocol/lab-board.ts'
import BugScreen from '../../../../ui/labs/board/BugScreen.vue'
import DotTrack from '../../../../ui/labs/board/DotTrack.vue'
import { click, textsOf } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'

const lab = '03-gossip'
const group = (id: string, ...minutes: number[]) => ({
  id,
  label: id,
  hasRule: true,
  question: `Why ${id}?`,
  people: minutes.map((each) => ({ id: `${id} ${each}`, minutes: each, offer: 'possible' })),
})
const board = (...groups: object[]) => ({ lab, stops: [], groups, sentCode: [] })

async function open(...groups: object[]) {
  const session = await joinRoom()
  const commands: object[] = []
  vi.stubGlobal('fetch', async (_url: string, { body }: { body: string }) => {
    commands.push(JSON.parse(body))
    return Response.json(null)
  })
  const { default: PresenterBoard } = await import('../../../../ui/labs/board/PresenterBoard.vue')
  const page = mount(PresenterBoard, { props: { board: board(...groups), step: { slide: 1, minutes: 9 } } })
  return { ...session, page, commands }
}

test('one click projects the largest group, and the way back remains after everyone has fixed it', async () => {
  const { page, commands, tell } = await open(group('echo', 2, 3), group('ttl', 4))
  await click(page, 'Show this bug')
  await tell(spotlightEntry, { kind: 'rule', lab, card: group('echo') })
  await page.setProps({ board: board(group('ttl', 4)) })
  await click(page, 'Back to progress')
  expect(commands).toEqual([{ action: 'show-rule', lab, id: 'echo', question: 'Why echo?' }, { action: 'show-slide' }])
})

test('the spotlight shows the bug that the presenter projects', async () => {
  const { tell } = await joinRoom()
  const { default: LabSpotlight } = await import('../../../../ui/labs/board/LabSpotlight.vue')
  const page = mount(LabSpotlight)
  await tell(spotlightEntry, { kind: 'rule', lab, card: group('echo'), count: 2 })
  await vi.dynamicImportSettled()
  expect(page.text()).toContain('Why echo?')
})

test("a volunteer's code opens at the failure's lines, and the presenter can project another file", async () => {
  await joinRoom()
  const lines = Array.from({ length: 40 }, () => '')
  const files = ['main.ts', 'lib/seen.ts'].map((path) => ({ path, lines }))
  vi.stubGlobal('fetch', async () => Response.json({ files, place: { file: 'lib/seen.ts', line: 20, isFault: true } }))
  const { default: CodePanel } = await import('../../../../ui/labs/board/CodePanel.vue')
  const page = mount(CodePanel, { props: { sent: { id: 'a', number: 1, name: '' }, backLabel: '' } })
  await vi.waitFor(() => page.get('.is-marked'))
  for (const label of ['Show this code', 'main.ts', 'Show this code']) await click(page, label)
  expect(page.emitted('command').flat()).toEqual([
    { action: 'show-code', id: 'a', file: 'lib/seen.ts', firstLine: 15 },
    { action: 'show-code', id: 'a', file: 'main.ts', firstLine: 1 },
  ])
})

test('rows keep their order under the pointer', async () => {
  const { page } = await open(group('echo', 2, 3), group('ttl', 4))
  await page.get('.stuck-groups').trigger('pointerenter')
  await page.setProps({ board: board(group('new', 2, 2.5), group('ttl', 4)) })
  expect(textsOf(page, '.why b')).toEqual(['echo', 'ttl', 'new'])
  await page.get('.stuck-groups').trigger('pointerleave')
  expect(textsOf(page, '.why b')).toEqual(['new', 'ttl'])
})

test('offers help only to people who have been stuck for ten minutes', async () => {
  const { page, commands } = await open(group('echo', 9.5, 10))
  await click(page, 'Offer help')
  expect(commands).toEqual([{ action: 'offer-help', ids: ['echo 10'] }])
})

test('the help queue shows three requests, and the rest on demand', async () => {
  const { page, tell } = await open()
  await tell(
    helpQueueEntry,
    [...'ABCDE'].map((name) => ({ id: name, lab, name })),
  )
  expect(textsOf(page, '.who')).toEqual([...'ABC'])
  await click(page, '2 more')
  expect(textsOf(page, '.who')).toEqual([...'ABCDE'])
})

test('a request for help stays text', async () => {
  const { page, tell } = await open()
  await tell(helpQueueEntry, [{ id: 'a', lab, name: '<img>', seat: '<img>', question: '<img>', error: '<img>' }])
  expect(page.get('li').text().match(/<img>/g)).toHaveLength(4)
})

test.each([
  [4, 9, '4 fixed it so far'],
  [8, 0, '8 fixed it'],
  [9, 9, 'Everyone fixed it'],
])('when %i of nine have fixed a bug, the projector shows %i rings and "%s"', (fixed, rings, tally) => {
  const page = mount(BugScreen, { props: { card: group('echo'), count: { people: 9, fixed } } })
  expect(page.findAll('circle')).toHaveLength(rings)
  expect(page.get('.tally').text()).toBe(tally)
})

test('a dot hops when someone passes a task, but not when someone joins', async () => {
  const page = mount(DotTrack, { props: { stops: ['a', 'b', 'done'], dots: [4, 4, 0] } })
  await page.setProps({ dots: [4, 5, 0] })
  expect(page.text()).toBe('')
  await page.setProps({ dots: [4, 4, 1] })
  expect(page.text()).toBe('just passed task 2')
})

test('piles become counted bars when the dots no longer fit', () => {
  const page = mount(DotTrack, { props: { stops: [...'abcdefg'], dots: [300, 20, 0, 0, 0, 0, 0] } })
  expect(textsOf(page, 'text')).toEqual(['300', '20'])
})
