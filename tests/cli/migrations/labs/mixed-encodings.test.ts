import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { unpack } from '../../../../apps/practice/lab-archive.ts'
import { bundleLinkedScript } from '../../../../compiler/labs/bundle.ts'
import { readHelpers } from '../../../../course/labs/lab-directory.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const dir = createTempDir()
const keptLine = "const größe = 'é'\n"
const editedLine = 'export const Node = größe + "→"\n'
const lab = { id: '00-hello', files: ['main.ts'], exports: ['Node'], starter: {} }

describe.each([
  ['without', ''],
  ['with', '\uFEFF'],
])('a lab file that mixes UTF-8 and windows-1252, %s a byte order mark,', (_, mark) => {
  const bytes = Buffer.concat([Buffer.from(mark), Buffer.from(keptLine, 'latin1'), Buffer.from(editedLine)])

  test('compiles to the same code as its text in UTF-8', async () => {
    writeFileSync(join(dir, 'main.ts'), keptLine + editedLine)
    const { code } = await bundleLinkedScript(dir, 'main.ts')
    writeFileSync(join(dir, 'main.ts'), bytes)
    expect((await bundleLinkedScript(dir, 'main.ts')).code).toBe(code)
  })

  test('keeps its text in an upload', async () => {
    const { found } = await unpack([new File([bytes], 'main.ts')], [lab])
    expect(found[lab.id]).toEqual({ 'main.ts': keptLine + editedLine })
  })

  test('keeps its text as a helper', () => {
    writeFileSync(join(dir, 'main.ts'), "import './helper.ts'")
    writeFileSync(join(dir, 'helper.ts'), bytes)
    expect(readHelpers(dir, lab)).toEqual({ 'helper.ts': keptLine + editedLine })
  })
})
