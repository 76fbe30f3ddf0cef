/** Reading a submission's directory must never harm the machine that grades it. */
import { chmodSync, mkdirSync, symlinkSync, truncateSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { CodeFile } from '../../../../course/labs/submission/code-file.ts'
import { diskFile } from '../../../../cli/grading/submission/entries.ts'
import { findSubmissions } from '../../../../cli/class/submissions/find-submissions.ts'
import { type LabSubmission } from '../../../../cli/class/submissions/lab-submission.ts'
import { readLabSubmissions } from '../../../../cli/class/submissions/read-lab-submissions.ts'
import { isStarter } from '../../../../cli/grading/submission/starter-detection.ts'
import { UsageError } from '../../../../cli/shared/failure.ts'
import { blobId } from '../../../../cli/grading/lab/starter.ts'
import { gossip, writeFiles } from '../../support/class.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

let folder: string

beforeEach(() => {
  folder = createTempDir()
})

const found = async () => (await findSubmissions(folder, { manifests: [gossip], people: null })).submissions
const submissionsIn = async (): Promise<string[]> => (await found()).map(({ name }) => name)
const read = async (name = 'ann'): Promise<LabSubmission> =>
  (
    await readLabSubmissions(
      (await found()).find((each) => each.name === name)!,
      [gossip],
    )
  )[0]!

describe('reading a submission', () => {
  it('collects code files in sorted order, and skips documents, hidden directories, and packages', async () => {
    writeFiles(folder, {
      'ann/gossip.ts': 'a',
      'ann/parts/b.ts': 'b',
      'ann/README.md': 'no',
      'ann/node_modules/x/index.js': 'no',
      'ann/.git/config.js': 'no',
      'ann/.starter/gossip.ts': 'no',
    })
    expect((await read()).files.map(({ path }) => path)).toEqual(['gossip.ts', 'parts/b.ts'])
  })

  it('uses the date of the newest code file', async () => {
    writeFiles(folder, { 'ann/gossip.ts': 'a', 'ann/b.ts': 'b', 'ann/report.pdf': 'later' })
    utimesSync(join(folder, 'ann/gossip.ts'), 1000, 1000)
    utimesSync(join(folder, 'ann/b.ts'), 2000, 2000)
    expect((await read()).writtenAt).toBe(new Date(2_000_000).toISOString())
  })

  it.skipIf(process.platform === 'win32')('handles directory names with special characters', async () => {
    const names = ["=cmd|'!A0", 'a b', '<script>', '-rf', 'ü', '..x', '%2e%2e', 'name\nwith line', '$(id)']
    for (const name of names) writeFiles(folder, { [`${name}/gossip.ts`]: name })
    expect(await submissionsIn()).toEqual(names.filter((name) => !name.startsWith('.')).toSorted())
    for (const name of await submissionsIn())
      expect((await read(name)).files).toEqual([{ path: 'gossip.ts', text: name }])
  })
})

describe('a hostile or malformed submission', () => {
  it('a submission is rejected if its lab file is 1 GB', async () => {
    writeFiles(folder, { 'ann/gossip.ts': '' })
    truncateSync(join(folder, 'ann/gossip.ts'), 2 ** 30)
    expect((await read()).trouble).toBe('gossip.ts is too large (1,073,741,824 bytes, but the limit is 524,288)')
  })

  it("a submission is accepted if its only large file isn't code", async () => {
    writeFiles(folder, { 'ann/gossip.ts': 'a', 'ann/film.mp4': '' })
    truncateSync(join(folder, 'ann/film.mp4'), 2 ** 30)
    expect((await read()).trouble).toBeUndefined()
  })

  it.skipIf(process.platform === 'win32').each([
    [
      'the lab file',
      (to: string) => symlinkSync(to, join(folder, 'ann/gossip.ts')),
      'gossip.ts is a symbolic link (submit the file itself)',
    ],
    ["the lab's directory", () => symlinkSync('.', join(folder, 'ann/03-gossip')), 'is a symbolic link'],
    [
      'the labs directory',
      (to: string) => symlinkSync(join(to, '..', '..'), join(folder, 'ann/labs')),
      'is a symbolic link',
    ],
  ])('a submission is rejected if %s is a symbolic link', async (_, link, trouble) => {
    writeFiles(folder, { 'elsewhere/03-gossip/gossip.ts': 'secret' })
    mkdirSync(join(folder, 'ann'))
    link(join(folder, 'elsewhere/03-gossip/gossip.ts'))
    expect(await read()).toMatchObject({ files: [], trouble: expect.stringContaining(trouble) })
  })

  it.skipIf(process.platform === 'win32')('symbolic links to files other than the lab file are ignored', async () => {
    writeFiles(folder, { 'elsewhere/secret.ts': 'secret', 'ann/gossip.ts': 'a' })
    symlinkSync('../elsewhere/secret.ts', join(folder, 'ann/secret.ts'))
    symlinkSync('..', join(folder, 'ann/up'))
    expect((await read()).files).toEqual([{ path: 'gossip.ts', text: 'a' }])
  })

  it.skipIf(process.platform === 'win32')('a submission is rejected if it is itself a symbolic link', async () => {
    writeFiles(folder, { 'ann/gossip.ts': 'a' })
    symlinkSync('ann', join(folder, 'bob'))
    expect(await submissionsIn()).toEqual(['ann', 'bob'])
    expect((await read('bob')).trouble).toBe('the submission is a symbolic link, not a directory')
  })

  // Root can read a directory regardless of its mode.
  it.skipIf(process.platform === 'win32' || process.getuid?.() === 0)(
    'an unreadable directory is reported',
    async () => {
      writeFiles(folder, { 'ann/gossip.ts': 'a', 'ann/inner/x.ts': '', 'bob/gossip.ts': 'b' })
      chmodSync(join(folder, 'ann/inner'), 0)
      onTestFinished(() => chmodSync(join(folder, 'ann/inner'), 0o755))
      expect((await read()).remarks![0]).toContain("couldn't read inner/")
    },
  )

  it('a submission is rejected if its lab file is a directory', async () => {
    mkdirSync(join(folder, 'ann/gossip.ts'), { recursive: true })
    expect((await read()).trouble).toBe("gossip.ts isn't a regular file")
  })
})

describe('isStarter', () => {
  const file = (name: string, text: string): CodeFile => {
    writeFiles(folder, { [name]: text })
    return new CodeFile('', diskFile(join(folder, name), name), 1_000_000)
  }
  const isUntouched = (text: string, ...siblings: CodeFile[]) => isStarter(file('gossip.ts', text), gossip, siblings)

  it('recognizes older starter code using the manifest in the submission, and tolerates a malformed manifest', () => {
    const old = 'export class Old {}'
    const matchesWith = (manifest: unknown) => isUntouched(old, file('manifest.json', JSON.stringify(manifest)))
    expect(matchesWith({ starter: { 'gossip.ts': blobId(old) } })).toBe(true)
    for (const other of [null, 7, {}, { starter: null }, { starter: { 'gossip.ts': 'a' } }]) {
      expect(matchesWith(other), JSON.stringify(other)).toBe(false)
    }
    expect(isUntouched(old, file('manifest.json', '{'))).toBe(false)
  })
})

describe('findSubmissions', () => {
  it('rejects a path that does not exist', async () => {
    await expect(findSubmissions(join(folder, 'nowhere'), { manifests: [gossip], people: null })).rejects.toThrow(
      UsageError,
    )
  })
})
