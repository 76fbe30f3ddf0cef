import { expect, test } from 'vitest'
import { mount } from '@vue/test-utils'
import { ref } from 'vue'
import { strings } from '../../../slides/theme/strings.ts'
import { answeredEntry, outcomeEntry, votesEntry } from '../../../stage/protocol/messages.ts'
import { joinRoom } from '../support/room.ts'
import { mockSlide } from '../support/host.ts'

const options = ['few', 'half', 'all']
const { happened, resultsHeading, answerHeading } = strings.predict

async function open() {
  const { room, tell } = await joinRoom()
  const source = await import('../../../ui/room/votes.ts')
  const isActive = ref(true)
  mockSlide({ isActive, slideNumber: ref(3) })
  const { default: component } = await import('../../../ui/votes/PredictResult.vue')
  /** Returns the text of the heading and of each row. */
  const linesFor = (answer: number): string[] => {
    const html = mount(component, { props: { prediction: { id: 'p', question: 'How many?', options, answer } } }).html({
      raw: true,
    })
    return html.split(/<div[^>]* class="result-row">/).map((part) => part.replace(/(?:\s*<[^>]*>\s*)+/g, ' ').trim())
  }
  return { ...source, room, tell, isActive, linesFor }
}

test("marks only the actual outcome, and adds phone votes to each option's count of raised hands", async () => {
  const { votes, tell, linesFor } = await open()
  votes.setHands('p', 3, 0, 2)
  await tell(votesEntry('p'), [1, 0, 4])
  for (const answer of [0, 1, 2]) {
    const rows = ['3 43%', '0 0%', '4 57%'].map((count, i) =>
      [options[i], ...(i === answer ? [happened] : []), count].join(' '),
    )
    expect(linesFor(answer)).toEqual([resultsHeading, ...rows])
  }
})

test('shows only the question and its answer when there are no votes', async () => {
  expect((await open()).linesFor(1)).toEqual([`How many? ${answerHeading}`, 'half'])
})

test('the result slide resolves a prediction when it becomes active, but not before, and not without votes', async () => {
  const { votes, room, tell, isActive, linesFor } = await open()
  const isShownAfterMount = (): unknown => {
    linesFor(0)
    return room.get(outcomeEntry)
  }
  expect(votes.answered('p')).toBe(0)
  expect(isShownAfterMount()).toBeUndefined()
  await tell(answeredEntry('p'), 1)
  isActive.value = false
  expect(isShownAfterMount()).toBeUndefined()
  isActive.value = true
  expect(isShownAfterMount()).toMatchObject({ id: 'p', right: 0, slide: 3 })
})

test("doesn't answer a prediction that the plan skipped", async () => {
  const { linesFor } = await open()
  mockSlide({ frontmatter: { omittedPredictions: ['p'] } })
  expect(linesFor(1)).toEqual([''])
})
