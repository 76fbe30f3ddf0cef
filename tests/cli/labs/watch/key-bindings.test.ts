import { expect, test } from 'vitest'
import { eventForKey, resultKeys } from '../../../../cli/labs/watch/key-bindings.ts'

function finishedLab(id: string) {
  const manifest = { id, tasks: [], graded: true, assignsSeed: true }
  return { view: { manifest, text: { tasks: [] }, passed: [], current: -1, isChecking: false, canSearch: true } }
}

test('each choice of a finished lab has its own key, even with both predictions and a postmortem', () => {
  const frame = finishedLab('03-gossip')
  const events = resultKeys(frame.view).map(({ event }) => event)
  expect(events).toContainEqual({ type: 'run-command', args: ['lab', 'predict', '03-gossip'] })
  expect(events).toContainEqual({ type: 'run-command', args: ['lab', 'postmortem', '03-gossip'] })
  expect(resultKeys(frame.view).map(({ key }) => eventForKey(key, frame))).toEqual(events)
})

test('p opens the postmortem of a lab without predictions', () => {
  const event = eventForKey('p', finishedLab('16a-late-blocks'))
  expect(event).toEqual({ type: 'run-command', args: ['lab', 'postmortem', '16a-late-blocks'] })
})

test.each([true, false])('a opens the questions only if the graded lab has some (%s)', (hasQuiz) => {
  const { view } = finishedLab('announce')
  const frame = { view: { ...view, manifest: { ...view.manifest, assignsSeed: false }, reference: { hasQuiz } } }
  expect(eventForKey('a', frame) !== undefined).toBe(hasQuiz)
})
