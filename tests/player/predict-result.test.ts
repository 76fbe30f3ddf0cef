/** The component itself, drawn as HTML: what the room sees of its prediction after the demo. */
import { expect, test } from 'vitest'
import { createSSRApp, ref, type Component } from 'vue'
import { compileScript, parse } from 'vue/compiler-sfc'
import { renderToString } from 'vue/server-renderer'
import type * as Votes from '../../slides/theme/components/votes.ts'
import { strings } from '../../slides/theme/strings.ts'
import { answeredEntry, privateVotesEntry, resultsEntry, votesEntry } from '../../stage/messages.ts'
import { load } from './support/load.ts'
import { joinRoom } from './support/page.ts'

/** Vue would load all of TypeScript to follow the import of a type. */
const compile = (text: string): string =>
  compileScript(parse(text.replace(/^import type .*$/gm, '')).descriptor, { id: 'test', inlineTemplate: true }).content

const options = ['few', 'half', 'all']
const { happened, hands, saidBefore, nobodySaid } = strings.predict

async function open() {
  const { state, room, tell } = await joinRoom()
  const source = await load<typeof Votes>('theme/components/votes.ts', { '../stage-client/room-state.ts': state })
  const isActive = ref(true)
  const { default: component } = await load<{ default: Component }>(
    'theme/components/PredictResult.vue',
    { '@slidev/client': { useIsSlideActive: () => isActive }, './votes.ts': source },
    compile,
  )
  /** The words of the heading and of each row. */
  const linesFor = async (answer: number): Promise<string[]> => {
    const html = await renderToString(
      createSSRApp(component, { prediction: { id: 'p', question: '', options, answer } }),
    )
    return html.split('<div class="result-row">').map((part) => part.replace(/(?:<[^>]*>)+/g, ' ').trim())
  }
  return { ...source, room, tell, isActive, linesFor }
}

test('only the answer is marked as what happened, and each option has the votes of phones and hands', async () => {
  const { votes, tell, linesFor } = await open()
  votes.setHands('p', 3, 0, 2)
  await tell(votesEntry('p'), [1, 0, 4])
  for (const answer of [0, 1, 2]) {
    const rows = [3, 0, 4].map((count, i) => [options[i], ...(i === answer ? [happened] : []), hands(count)].join(' '))
    expect(await linesFor(answer)).toEqual([saidBefore, ...rows])
  }
})

test('where nobody has voted, the answer stands alone', async () => {
  expect(await (await open()).linesFor(1)).toEqual([nobodySaid, 'half'])
})

test('votes that only the leader has seen are shown when the slide is, and not before', async () => {
  const { votes, room, tell, isActive, linesFor } = await open()
  const isShownAfterDrawing = async (): Promise<unknown> => linesFor(0).then(() => room.get(resultsEntry('p')))
  expect([votes.answered('p'), await isShownAfterDrawing()]).toEqual([0, undefined])
  await tell(answeredEntry('p'), 1)
  await tell(privateVotesEntry('p'), [0, 1, 0])
  isActive.value = false
  expect([votes.toLeader('p'), await isShownAfterDrawing()]).toEqual([[0, 1, 0], undefined])
  isActive.value = true
  expect(await isShownAfterDrawing()).toBe(true)
})
