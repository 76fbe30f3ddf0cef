import { expect, test } from 'vitest'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { writeFiles } from '../../../../cli/grading/languages/compiler.ts'
import { chooseWork } from '../../../../cli/grading/submission/choose-work.ts'
import { diskFolder, scanSubmission } from '../../../../cli/grading/submission/entries.ts'
import { solutionText } from '../../../../cli/labs/starter/solution-text.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const capstone = findManifest('17-full-node')
const starters = Object.fromEntries(capstone.files.map((file) => [file, starterText(capstone, file)]))
const gossip = solutionText('03-gossip', 'gossip.ts')
const node = solutionText(capstone.id, 'full-node.ts')

async function choose(lab: string, files: Record<string, string>) {
  const dir = createTempDir()
  writeFiles(
    dir,
    Object.entries(files).map(([path, text]) => ({ path, text })),
  )
  return chooseWork(await scanSubmission(diskFolder(dir)), findManifest(lab), async () => [])
}

test.each(Object.values(capstone.parts!))('the capstone’s starter isn’t work on %s', async (lab) => {
  expect((await choose(lab, starters)).missing).toBe('absent')
})

test('a copied part isn’t work on the capstone', async () => {
  expect((await choose(capstone.id, { ...starters, 'from-lab03.ts': gossip })).missing).toBe('untouched')
})

test('an earlier lab’s file isn’t another version of its part', async () => {
  const files = { ...starters, 'full-node.ts': node, 'from-lab03.ts': gossip, '03/gossip.ts': `${gossip};1` }
  expect((await choose(capstone.id, files)).alternatives).toEqual([])
})

test('a main file that is submitted alone gets the built-in parts', async () => {
  const { candidate } = await choose(capstone.id, { 'full-node.ts': node })
  expect(candidate.files.map(({ path }) => path)).toEqual(capstone.files.toSorted())
})

test('files that the student leaves out are the starters, not another lab’s file with a similar name', async () => {
  const onCall = findManifest('16g-on-call')
  const { candidate, alternatives } = await choose(onCall.id, {
    'edge-node.ts': solutionText(onCall.id, 'edge-node.ts'),
    'block-fetcher.ts': solutionText('16a-late-blocks', 'block-fetcher.ts'),
  })
  expect(candidate.files).toContainEqual({ path: 'fetcher.ts', text: starterText(onCall, 'fetcher.ts') })
  expect(alternatives).toEqual([])
})

test("on a case-insensitive disk, a starter can't overwrite the file that an import spells differently", async () => {
  const main = "import './Fetcher.ts'\nexport class EdgeNode {}"
  const { candidate } = await choose('16g-on-call', { 'edge-node.ts': main, 'fetcher.ts': '// mine' })
  expect(candidate.files.filter(({ path }) => /fetcher/i.test(path))).toEqual([{ path: 'Fetcher.ts', text: '// mine' }])
})
