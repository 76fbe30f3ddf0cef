import { PassThrough } from 'node:stream'
import { afterEach, expect, test, vi } from 'vitest'
import { NodeConsole } from '../../../cli/node/node-console.ts'

const post = (id: string) => ({ id, height: 4, name: 'Bo', text: `post ${id}` })
const head = { id: '0123456789', height: 10 }
const status = { isOnline: true, name: 'Ada', peers: ['Bo'], head, targetHeight: null, posts: [post('a')] }

afterEach(() => vi.restoreAllMocks())

function open(isJson = false) {
  const out = []
  const err = []
  const output = (lines: string[]) => ({
    line: (line) => lines.push(line),
    isLive: true,
    dim: String,
    bold: String,
    yellow: String,
    cyan: String,
  })
  return { out, err, screen: new NodeConsole({ out: output(out), err: output(err) }, isJson) }
}

function mockStream(name: 'stdin' | 'stdout', isTTY: boolean): PassThrough {
  const stream = Object.assign(new PassThrough(), { isTTY })
  vi.spyOn(process, name, 'get').mockReturnValue(stream)
  return stream
}

test.each([
  [13, '10'],
  [14, '10 of 14'],
  [null, '10'],
])('with a target height of %s, the status line says "%s"', (targetHeight, text) => {
  const { screen, out } = open()
  screen.show({ ...status, targetHeight })
  expect(out).toEqual([
    expect.stringContaining('Joined as Ada'),
    'Connected to 1 peer.',
    'Block 4  Bo: post a',
    `Head: 01234567 at height ${text}, 1 peer`,
  ])
})

test.each([
  [{ targetHeight: 11 }, []],
  [{ isOnline: false }, [expect.stringContaining('Not connected')]],
  [{ peers: ['Cy', 'ffff4c77ab77'] }, []],
  [{ peers: [] }, ['Your node has no peers left.']],
  [{ posts: [post('b'), post('a'), { ...post('a'), id: 'c' }] }, ['Block 4  Bo: post b', 'Block 4  Bo: post a']],
  [{ head: { ...head, id: 'fork' } }, ['Head: fork at height 10, 1 peer']],
  [{ head: null }, ['Head: unknown, 1 peer']],
])('prints only what changed, and only once, after %j', (changes, lines) => {
  const { screen, out } = open()
  screen.show(status)
  out.length = 0
  for (let i = 0; i < 2; i++) screen.show({ ...status, ...changes })
  expect(out).toEqual(lines)
})

test('with --json, stdout gets each new status and nothing else', () => {
  const { screen, out, err } = open(true)
  for (const name of ['Ada', 'Ada', 'Bo']) screen.show({ ...status, name })
  screen.warn('careful')
  expect(out.map((line) => JSON.parse(line).name)).toEqual(['Ada', 'Bo'])
  expect(err).toEqual(['careful'])
})

test('prints one warning per second, however many it suppresses', () => {
  const { screen, out } = open()
  for (const now of [5000, 5999, 6000, 6500]) {
    vi.spyOn(performance, 'now').mockReturnValue(now)
    screen.warn(`${now}`)
  }
  expect(out).toEqual(['5000', '6000'])
})

test('posts each line that has text, and keeps running when stdin ends', () => {
  const stdin = mockStream('stdin', false)
  const { screen, out } = open()
  const onLine = vi.fn()
  const onInterrupt = vi.fn()
  screen.open(onLine, onInterrupt)
  stdin.emit('data', ' one \n  \ntwo\n')
  stdin.emit('end')
  screen.line('still here')
  expect(onLine.mock.calls).toEqual([['one'], ['two']])
  expect(onInterrupt).not.toHaveBeenCalled()
  expect(out).toEqual(['still here'])
})

test.each([false, true])('in a terminal, shows the head in a prompt, unless --json is set (%s)', (isJson) => {
  const stdin = mockStream('stdin', true)
  // With an encoding, read() returns every chunk at once.
  const stdout = mockStream('stdout', true).setEncoding('utf8')
  const { screen, out } = open(isJson)
  const onInterrupt = vi.fn()
  screen.open(vi.fn(), onInterrupt)
  screen.show(status)
  screen.line('notice')
  stdin.emit('data', '\u0003')
  screen.close()
  expect(stdout.read()).toEqual(isJson ? null : expect.stringContaining('at height 10, 1 peer > '))
  expect(out.join()).not.toContain('Head:')
  expect(onInterrupt).toHaveBeenCalledTimes(isJson ? 0 : 1)
})
