import { closeSync, openSync, writeSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { explainSystemError } from '../../../cli/shared/system-failure.ts'
import { cases, fc } from '../../support/fast-check.ts'

const path = "/O'Neil/students' päth/file.ts"

/** Node's error text, with fragments of the expected message and fix. */
const osErrors: readonly (readonly [text: string, message: string, fix: string])[] = [
  ['ENOSPC: no space left on device, write', 'the disk is full', 'Free up'],
  [`ENOSPC: no space left on device, copyfile '/b' -> '${path}'`, 'the disk is full', 'Free up'],
  [`EDQUOT: disk quota exceeded, open '${path}'`, `Can't write because the disk is full: ${path}`, 'Free up'],
  [
    `ENOSPC: System limit for number of file watchers reached, watch '${path}'`,
    'file watcher limit has been reached',
    'sysctl',
  ],
  [`EMFILE: too many open files, watch '${path}'`, 'file watcher limit has been reached', 'sysctl'],
  [`EMFILE: too many open files, open '${path}'`, 'Too many files are open', 'Close other programs'],
  [`EROFS: read-only file system, mkdir '${path}'`, `the disk is read-only: ${path}`, 'Copy Peerlab to'],
  [
    `EACCES: permission denied, open '${path}'`,
    `don't have permission to access this file or directory: ${path}`,
    'Change its permissions',
  ],
  [`EPERM: operation not permitted, rename '${path}'`, "don't have permission to replace it", 'Close it'],
]

describe('OS error explanations', () => {
  it.each(osErrors)('explains and suggests a fix for %s', (text, message, fix) => {
    expect(explainSystemError(text)).toMatchObject({
      message: expect.stringContaining(message),
      fix: expect.stringContaining(fix),
    })
  })

  it("finds the error anywhere in a process's output", async () => {
    const otherLines = fc.array(fc.constantFrom('ready in 300 ms', '  error: failed to load config', 'Error:', ''))
    await fc.assert(
      fc.property(fc.constantFrom(...osErrors), otherLines, otherLines, ([text], before, after) => {
        const output = [...before, `Error: ${text}`, ...after].join('\n')
        expect(explainSystemError(output)).toEqual(explainSystemError(text))
      }),
      cases(100),
    )
  })

  it.each([
    'TypeError: this is not a function',
    "ENOENT: no such file or directory, open '/a'",
    'connect ECONNREFUSED 127.0.0.1:3030',
    'listen EACCES: permission denied 127.0.0.1:80',
  ])('ignores %s', (text) => expect(explainSystemError(text)).toBeUndefined())

  it.skipIf(process.platform !== 'linux')('recognizes a real ENOSPC from /dev/full', () => {
    const disk = openSync('/dev/full', 'w')
    let output = ''
    try {
      writeSync(disk, 'a')
    } catch (error) {
      output = String(error)
    }
    closeSync(disk)
    expect(explainSystemError(output)?.reason).toBe('the disk is full')
  })
})
