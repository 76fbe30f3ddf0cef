/** The component itself, mounted: what the room sees of its prediction after the demo. */
import { expect, test } from 'vitest'
import { mount } from '@vue/test-utils'
import { ref } from 'vue'
import { strings } from '../../../../slides/theme/strings.ts'
import { answeredEntry, privateVotesEntry, resultsEntry, votesEntry } from '../../../../stage/messages.ts'
import { mockModules } from '../../support/mock-modules.ts'
import { joinRoom } from '../../support/room.ts'

const options = ['few', 'half', 'all']
const { happened, hands, saidBefore, nobodySaid } = strings.predict

async function open() {
  const { room, tell } = await joinRoom()
  const source = await import('../../../../slides/theme/components/votes.ts')
  const isActive = ref(true)
  mockModules({ '@slidev/client': { useIsSlideActive: () => isActive } })
  const { default: component } = await import('../../../../slides/theme/components/PredictResult.vue')
  /** The words of the heading and of each row. */
  const linesFor = (answer: number): string[] => {
    const html = mount(component, { props: { prediction: { id: 'p', question: '', options, answer } } }).html({
      raw: true,
    })
    return html.split(/<div[^>]* class="result-row">/).map((part) => part.replace(/(?:<[^>]*>)+/g, ' ').trim())
  }
  return { ...source, room, tell, isActive, linesFor }
}

test('only the answer is marked as what happened, and each option has the votes of phones and hands', async () => {
  const { votes, tell, linesFor } = await open()
  votes.setHands('p', 3, 0, 2)
  await tell(votesEntry('p'), [1, 0, 4])
  for (const answer of [0, 1, 2]) {
    const rows = [3, 0, 4].map((count, i) => [options[i], ...(i === answer ? [happened] : []), hands(count)].join(' '))
    expect(linesFor(answer)).toEqual([saidBefore, ...rows])
  }
})

test('where nobody has voted, the answer stands alone', async () => {
  expect((await open()).linesFor(1)).toEqual([nobodySaid, 'half'])
})

test('votes that only the leader has seen are shown when the slide is, and not before', async () => {
  const { votes, room, tell, isActive, linesFor } = await open()
  const isShownAfterDrawing = (): unknown => {
    linesFor(0)
    return room.get(resultsEntry('p'))
  }
  expect(votes.answered('p')).toBe(0)
  expect(isShownAfterDrawing()).toBeUndefined()
  await tell(answeredEntry('p'), 1)
  await tell(privateVotesEntry('p'), [0, 1, 0])
  isActive.value = false
  expect(votes.toLeader('p')).toEqual([0, 1, 0])
  expect(isShownAfterDrawing()).toBeUndefined()
  isActive.value = true
  expect(isShownAfterDrawing()).toBe(true)
})
