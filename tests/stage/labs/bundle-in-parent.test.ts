import { EventEmitter } from 'node:events'
import { expect, test } from 'vitest'
import { bundleForChild, bundleInParent, parentBundlesVariable } from '../../../stage/labs/bundle-in-parent.ts'
import type { BuiltCode, BundleFile } from '../../../compiler/labs/lab-code.ts'

class FakeChannel extends EventEmitter {
  connected = true
  peer: FakeChannel | undefined
  send = (message: object): unknown => this.peer?.emit('message', message)
}

function connect(bundle: BundleFile): BundleFile {
  const parent = new FakeChannel()
  const child = new FakeChannel()
  parent.peer = child
  child.peer = parent
  bundleForChild(child, bundle)
  return bundleInParent(parent, { [parentBundlesVariable]: '1' })!
}

test('the development server gets each lab’s own code when builds finish out of order', async () => {
  const slowBuild = Promise.withResolvers<BuiltCode>()
  const bundle = connect(async (directory, file) => (directory === 'slow' ? slowBuild.promise : { name: file }))
  const slow = bundle('slow', 'a.ts')
  expect(await bundle('fast', 'b.ts')).toEqual({ name: 'b.ts' })
  slowBuild.resolve({ module: 'AGFzbQ==' })
  expect(await slow).toEqual({ module: 'AGFzbQ==' })
})

test('an error in the CLI’s build reaches the development server as the code’s problem', async () => {
  const bundle = connect(() => Promise.reject(new Error('the disk is full')))
  expect(await bundle('one', 'a.ts')).toEqual({ problem: 'the disk is full' })
})

test('the development server doesn’t ask a parent process that hasn’t offered to build labs', () => {
  expect(bundleInParent(new FakeChannel(), {})).toBeUndefined()
})
