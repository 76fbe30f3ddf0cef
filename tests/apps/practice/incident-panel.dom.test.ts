import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { click, settle } from '../../ui/support/page.ts'
import { stubComponents } from '../../ui/support/stub.ts'

async function open(codeNow = vi.fn()) {
  const draw = vi.fn()
  const runWith = vi.fn()
  class PictureWorker {
    draw = draw
    dispose = vi.fn()
  }
  mockModules({
    '/apps/practice/picture/picture-worker.ts': { PictureWorker },
    '/apps/practice/run-place.ts': { runWith },
    '/ui/player/run-client.ts': { Superseded: RangeError },
  })
  stubComponents({ '/ui/dashboard/IncidentBoard.vue': ['spec', 'view', 'prepareCode', 'runCode'] })
  const props = {
    lab: { scenario: 'on-call', assignsSeed: true },
    codeNow,
    codeVersion: 1,
    isHidden: false,
    seed: 1007,
    view: { showsMine: true, pinnedTime: 5 },
  }
  const page = mount((await import('../../../apps/practice/IncidentPanel.vue')).default, { props })
  return { page, draw, runWith, board: () => page.getComponent({ name: 'IncidentBoard' }).props() }
}

test('a valid seed starts another outage, and keeps only the choice of code', async () => {
  const { page, board } = await open()
  await page.get('input').setValue('999')
  expect(board().spec.seed).toBe(1007)
  await page.get('input').setValue('1000')
  expect(board().spec.seed).toBe(1000)
  expect(board().view).toEqual({ showsMine: true })
  await click(page, 'New page')
  expect(board().spec.seed).not.toBe(1000)
  expect(page.get('input').element.value).toBe(`${board().spec.seed}`)
})

test('holds back an error until the student stops typing', async () => {
  const { page, board } = await open()
  const onError = vi.fn()
  await page.setProps({ isTyping: true })
  board().prepareCode().catch(onError)
  await settle()
  expect(onError).not.toHaveBeenCalled()
  await page.setProps({ isTyping: false })
  await settle()
  expect(onError).toHaveBeenCalledOnce()
})

test('compiles again after a superseded edit, and reports a crash even if part of the run was recorded', async () => {
  const { board, draw, runWith } = await open(vi.fn().mockResolvedValueOnce(undefined).mockResolvedValueOnce('code'))
  await board().prepareCode()
  expect(runWith).toHaveBeenCalledWith('code')
  await expect(board().runCode({}), 'a superseded run').rejects.toThrow(RangeError)
  draw.mockImplementation(({ code }) => ({ data: { recording: `run of ${code}` } }))
  expect(await board().runCode({})).toBe('run of code')
  draw.mockResolvedValue({ data: {}, problem: 'crashed' })
  await expect(board().runCode({})).rejects.toThrow('crashed')
  await expect(board().prepareCode()).rejects.toThrow('compile')
})
