import { expect, test } from 'vitest'
import { labSimilarity, referenceSources } from '../../../../cli/class/similarity/lab-similarity.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { readLabText } from '../../../../cli/labs/read-lab-text.ts'
import { readSources } from '../../../released/releases.ts'
import { codeFromHints } from '../../support/sample-sheets.ts'

function submitTwice(lab: string, text: string) {
  const manifest = findManifest(lab)
  const files = [{ path: manifest.files[0], text }]
  return labSimilarity(
    manifest,
    ['ann', 'bob'].map((submission) => ({ submission, lab, files })),
  )
}

test.each(['03-gossip', '07-nat'])("in %s, pasting the answers isn't copying, in any order", (lab) => {
  const edits = readLabText(findManifest(lab)).tasks.flatMap(({ hints }) => hints.flatMap((hint) => hint.edits))
  const blocks = edits.map(({ code }) => code)
  const members = codeFromHints(lab).split('\n\n')
  for (const parts of [members, members.toReversed(), blocks.toReversed()]) {
    const { pairs, hintShare } = submitTwice(lab, parts.join('\n'))
    expect(pairs).toEqual([])
    expect(hintShare.get('ann')).toBeGreaterThan(0.7)
  }
})

test.each([
  ['03-gossip', '3a8eec4', 'hinted-gossip.ts'],
  ['06c-wire', 'ba20092', 'hinted-wire.ts'],
])("the hints of %s from release %s aren't copying either", (lab, release, file) => {
  const { pairs, hintShare } = submitTwice(lab, readSources(release, 'student-files')[file])
  expect(pairs).toEqual([])
  expect(hintShare.get('ann')).toBeGreaterThan(0.9)
})

test('copied code is still found next to pasted answers', () => {
  const copied = readSources('3a8eec4', 'solutions/07-nat')['punch.ts']
  const { pairs, hintShare } = submitTwice('03-gossip', codeFromHints('03-gossip') + copied)
  expect(pairs).toMatchObject([{ share: 1 }])
  expect(hintShare.get('ann')).toBeLessThan(0.5)
})

test("the solution's unpublished code counts as reference similarity, and the answers don't", () => {
  const [solution] = referenceSources(findManifest('03-gossip')).solution
  expect(submitTwice('03-gossip', solution).referenceSimilarity.get('ann')).toBe(1)
  expect(submitTwice('03-gossip', codeFromHints('03-gossip')).referenceSimilarity.size).toBe(0)
})
