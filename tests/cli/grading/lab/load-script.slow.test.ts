import { expect, test } from 'vitest'
import { peerlab } from '../../support/peerlab.ts'
import { hello, helloFile, StudentWorkspace } from '../../vitest/student-workspace.ts'

test('an error in an async function is printed once, and the run finishes as it does in the grader', async () => {
  const workspace = new StudentWorkspace('00-hello')
  workspace.write({
    [helloFile]: hello("for (const text of ['one', 'two']) void (async () => { throw new Error(text) })()"),
  })
  const env = { PEERLAB_WORKSPACE: workspace.dir }
  const { code, stderr } = await peerlab(['run', 'hello', '--lab', '00-hello', '--seed', '1'], { env })
  expect(stderr.match(/^Warning: .*/gm)).toEqual(['Warning: An async function in the lab threw Error: one'])
  expect(code).toBe(0)
})
