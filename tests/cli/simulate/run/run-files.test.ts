/** Tests the --topology, --packets, and --trace options of `peerlab run`. */
import type { Observer } from '@peerlab/engine'
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openRunFiles } from '../../../../cli/simulate/run/run-files.ts'
import { call } from '../../support/peerlab.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const folder = createTempDir()

function writeFixture(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

test('--packets logs every packet exactly once, whether it arrived, was lost, or is still in flight', async () => {
  const args = ['run', 'gossip', '--seed', '2', '--set', 'size=30', '--set', 'loss=0.3', '--until', '90']
  const { stdout } = await call([...args, '--packets', 'packets.jsonl', '--json'], { cwd: folder })
  const { messages } = JSON.parse(stdout) as { readonly messages: number }
  const packets = readFileSync(join(folder, 'packets.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as { sent: number; arrived?: number; lost?: number; reason?: string })
  expect(packets).toHaveLength(messages)
  const fates = packets.map(({ arrived, lost }) =>
    arrived !== undefined ? 'arrived' : lost !== undefined ? 'lost' : 'in flight',
  )
  expect(new Set(fates)).toEqual(new Set(['arrived', 'lost', 'in flight']))
  expect(packets.every(({ sent, arrived = sent }) => arrived >= sent)).toBe(true)
})

test('--packets keeps the sender and send time of a dropped packet, and encodes bytes as base64', () => {
  const path = join(folder, 'some.jsonl')
  const { observers, close } = openRunFiles('hello', { packets: path })
  const writer = observers[0] as Required<Observer>
  const message = { type: 'a', bytes: Uint8Array.of(1, 2) }
  writer.onSend(1, 2, 3, message, 9, 0, 70)
  writer.onEvent(1, 4, 'timer', 3, -1, 'tick', 0, 71)
  writer.onDrop(5, 2, 3, message, 'crashed' as never, 0, 70)
  expect(statSync(path).size).toBe(0)
  writer.onDrop(6, 3, 2, { type: 'b'.repeat(2 ** 20) }, 'loss', 0, 72)
  const { size } = statSync(path)
  close()
  expect(
    readFileSync(path, 'utf8')
      .split('\n')
      .map((line) => JSON.parse(line || 'null') as unknown),
  ).toMatchObject([
    { sent: 1, from: 2, to: 3, message: { bytes: 'AQI=' }, lost: 5, reason: 'crashed' },
    { sent: 6, from: 3, to: 2, lost: 6, reason: 'loss' },
    null,
  ])
  // A full buffer is flushed during the run, not only on close.
  expect(size).toBe(statSync(path).size)
  expect(() => openRunFiles('hello', { packets: folder })).toThrow("Couldn't write")
})

test('--trace writes a gossipsub run in a format that peerlab trace can read', async () => {
  writeFixture('loop.csv', 'a,b\nb,c\nc,a\na,a\n')
  const run = await call(['run', 'gossipsub', '--seed', '1', '--topology', 'loop.csv', '--trace', 'run.json'], {
    cwd: folder,
  })
  expect(run.stderr).toMatch(/^Note: Skipped 1 link from a node to itself/m)
  expect(JSON.parse((await call(['trace', 'run.json', '--json'], { cwd: folder })).stdout)).toMatchObject({ nodes: 3 })
})
