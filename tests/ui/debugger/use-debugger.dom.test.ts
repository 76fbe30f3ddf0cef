import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { useDebugger } from '../../../ui/debugger/use-debugger.ts'
import { settle } from '../support/page.ts'

const steps = [10, 10, 30].map((time, event) => ({ node: 0, time, event }))

async function open() {
  const debug = vi.fn(async ({ index }) => ({ nodes: [0], start: steps[0], steps, detail: `step ${index}` }))
  const playhead = ref(0)
  const recording = shallowRef()
  const clock = { playhead, readout: playhead, isPlaying: ref(false), seek: (time) => (playhead.value = time) }
  const state = useDebugger({ ...clock, client: { debug }, spec: ref({}), isCurrent: ref(true), recording }, {})
  async function rerun(): Promise<void> {
    recording.value = { data: { size: 1 } }
    await settle()
  }
  async function step(by: number): Promise<unknown> {
    state.goToStep(state.index.value + by)
    await settle()
    return state.shown.value.detail
  }
  await rerun()
  return { state, debug, step, rerun }
}

test('stays on the first event when stepping back', async () => {
  const { step } = await open()
  expect(await step(-1)).toBe('step 0')
})

test('steps through simultaneous events one by one, and stops at the last event', async () => {
  const { step } = await open()
  expect([await step(1), await step(1), await step(1)]).toEqual(['step 1', 'step 2', 'step 2'])
  expect(await step(-1)).toBe('step 1')
})

test('clears an error once another step loads', async () => {
  const { state, debug, step } = await open()
  debug.mockRejectedValueOnce(new Error('Timed out'))
  await step(1)
  expect(state.problem.value).toBe('Timed out')
  await step(1)
  expect(state.problem.value).toBeUndefined()
})

test('reloads the events after the student saves', async () => {
  const { state, debug, rerun } = await open()
  debug.mockResolvedValue({ nodes: [0], start: steps[0], steps: [steps[0]], detail: 'edited' })
  await rerun()
  expect(state.steps.value).toHaveLength(1)
  expect(state.shown.value.detail).toBe('edited')
})
