import { Run } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { Hello } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'

class Silent {
  onMessage(): void {}
}

test.each([
  ['answers', Hello, 'answered'],
  ['is silent', Silent, 'silent'],
])('with a lab’s file that %s, the picture shows which nodes have answered', (_, Class, own) => {
  const substitute = substituteWith(new LocalSubject({ Hello: Class }), { class: 'Hello' })
  const run = new Run({ scenario: 'hello', seed: 1, parameters: { size: 4 }, lab: '00-hello' }, { substitute })
  run.finish()
  expect([0, 1, 2, 3].map((node) => run.world.inspect(node))).toMatchObject(
    ['greeter', own, 'answered', 'answered'].map((state) => ({ state })),
  )
})
