/** Tests how `peerlab trace` reads files and prints the table, the chart, and the slow nodes. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync, zstdCompressSync } from 'node:zlib'
import { expect, test, vi } from 'vitest'
import { readTraces } from '../../../../cli/present/trace/read-traces.ts'
import { showTrace } from '../../../../cli/present/trace/show-trace.ts'
import { cliErrorOf } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'
import { writeFiles } from '../../support/class.ts'
import { expectCommands } from '../../support/commands.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const event = (type: number, peer: string, millis: number, detail: object): string =>
  JSON.stringify({ type, peerID: btoa(peer), timestamp: 1e15 + millis * 1e6, ...detail })
const published = (id = 'm', topic = 't'): string =>
  event(0, 'ann', 0, { publishMessage: { messageID: btoa(id), topic } })
const delivered = (peer: string, millis: number, from?: string, id = 'm'): string =>
  event(3, peer, millis, { deliverMessage: { messageID: btoa(id), topic: 't', receivedFrom: from && btoa(from) } })

function fileOf(content: readonly string[] | Uint8Array): string {
  const file = join(createTempDir(), 'trace.json')
  writeFileSync(file, content instanceof Uint8Array ? content : content.join('\n'))
  return file
}

async function printTrace(lines: readonly string[], plain = true) {
  const context = terminal({ plain })
  await showTrace(context, [fileOf(lines)], {})
  return {
    parts: context.captured.out.split('\n\n').map((part) => part.trimEnd().split('\n')),
    err: context.captured.err,
  }
}

test('the chart of a large trace ends at the last delivery', async () => {
  const lines = Array.from({ length: 2001 }, (_, i) => delivered(`p${i}`, (i + 1) / 20.01))
  expect(
    (await printTrace([published(), ...lines.toReversed()])).parts[2]!.map((line) =>
      line.match(/[\d.]+(?= m|%)/g)!.join(),
    ),
  ).toEqual(['20,20', '40,40', '60,60', '80,80', '100,100'])
})

test('lists up to four topics on one line, and omits delays if nothing was delivered', async () => {
  const titleOf = async (...topics: readonly string[]) =>
    (await printTrace(topics.map((topic, i) => published(`${i}`, topic)))).parts[0]![0]
  expect(await titleOf('a\n', 'b', 'c', 'd'.repeat(81))).toBe(`1 node, 0 ms, topics a\\n, b, c, ${'d'.repeat(80)}`)
  expect(await titleOf(...'abcdef')).toBe('1 node, 0 ms, topics a, b, c, d, 2 more')
  const { parts, err } = await printTrace([event(4, 'ann', 0, { addPeer: { peerID: btoa('bob') } }), '{"type":'])
  expect(parts[0]).toEqual(['1 node, 0 ms'])
  expect(parts).toHaveLength(2)
  expect(parts[1]!).toHaveLength(6)
  expect(err).toEqual(expect.stringMatching(/^Read 1 event from 1 JSON file\.\nNote: .+ on line 2\.\n$/))
})

test.each<[delays: readonly number[], late: readonly string[]]>([
  [[10, 100], []],
  [[10, 10, 20], []],
  [[10, 21, 10], ['21']],
  [
    [30, 10, 50, 10, 40, 10, 60, 10, 10],
    ['60', '50', '40'],
  ],
])(
  'given the node delays %j, the summary lists up to three nodes whose delay exceeds twice the median',
  async (delays, late) => {
    const { parts } = await printTrace([
      published(),
      ...delays.map((delay, i) => delivered(`p${i}`, delay)),
      delivered('x', 5, 'ann', 'unknown'),
    ])
    expect(
      parts
        .slice(3)
        .flat()
        .map((line) => /has a median delay of (\d+) ms$/.exec(line)?.[1]),
    ).toEqual(late)
  },
)

test('reads every trace in a directory once, regardless of its name, depth, compression, and size', async () => {
  const folder = createTempDir()
  writeFileSync(join(folder, 'a.json'), `${published()}\n${' '.repeat(2 ** 20)}\n${delivered('bob', 1)}`)
  writeFileSync(join(folder, 'b.json.zst'), zstdCompressSync(delivered('cid', 2)))
  mkdirSync(join(folder, 'dan [1]'))
  writeFileSync(join(folder, 'dan [1]', 'trace'), gzipSync(delivered('dan', 3)).subarray(0, -8))
  writeFileSync(join(folder, 'notes.txt'), 'not a trace')
  const onProgress = vi.fn()
  expect((await readTraces([folder, join(folder, 'a.json')], onProgress)).source).toBe(
    'Read 4 events from 1 JSON file, 1 zstd-compressed JSON file, and 1 gzip-compressed JSON file; skipped 1 file',
  )
  expect(onProgress).toHaveBeenCalled()
  mkdirSync(join(folder, 'empty'))
  expect(await cliErrorOf(() => readTraces([join(folder, 'empty')]))).toMatch(/^2 No files found/)
})

test.each<[content: Uint8Array, expected: string]>([
  [Uint8Array.of(0x1f, 0x8b, 1, 2, 3, 4), 'gzip data'],
  [Uint8Array.of(0x1f, 0x20, 10), 'invalid JSON'],
  [Uint8Array.of(0x78, 0x8b, 10), 'invalid JSON'],
  [gzipSync('text with \b in it\n'), 'invalid JSON'],
  [zstdCompressSync('a\b\n'), 'invalid JSON'],
])("rejects a file that isn't a trace before reporting any progress (%#)", async (content, expected) => {
  const onProgress = vi.fn()
  expect(await cliErrorOf(() => readTraces([fileOf(content)], onProgress))).toEqual(
    expect.stringMatching(`^2 .*${expected}`),
  )
  expect(onProgress.mock.calls).toEqual([])
})

test('"peerlab trace" summarizes the files that match a glob, and explains those that it can’t read', async () => {
  const dir = createTempDir()
  const message = { messageID: btoa('m'), topic: 't', receivedFrom: btoa('ann') }
  const eve = [
    delivered('eve', 90, 'bob'),
    delivered('eve', 100, 'ann', 'n'),
    delivered('eve', 70, 'ann', 'o'),
    event(2, 'eve', 130, { duplicateMessage: message }),
    event(1, 'eve', 140, { rejectMessage: { ...message, messageID: btoa('x'), reason: 'invalid signature' } }),
  ]
  writeFiles(dir, {
    'node-ann.json': ['m', 'n', 'o'].map((id) => published(id)).join('\n'),
    'node-eve.json': eve.join('\r\n'),
    'log.json': 'started\n',
  })
  const others = [delivered('bob', 10, 'ann'), delivered('cid', 30, 'bob'), delivered('bob', 70, 'ann', 'unknown')]
  writeFileSync(join(dir, 'node-others.json.gz'), gzipSync(others.join('\n')))
  writeFileSync(join(dir, 'cut.gz'), gzipSync(Uint8Array.of(40, 0x08, 0, 0x12, 3, 1, 2, 3)))
  writeFileSync(join(dir, 'half.gz'), gzipSync('x'.repeat(99)).subarray(0, 4))
  await expectCommands(import.meta.dirname, 'trace.txt', dir)
})
