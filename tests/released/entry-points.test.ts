import { expect, test } from 'vitest'
import ui from '../../ui/package.json' with { type: 'json' }
import { checkReleasedFile, findBreakingChanges, readSnapshot } from './browser-surface.ts'

const entryPoints = [...readSnapshot()].filter(([path]) => path.startsWith('ui/public/'))

test.each(entryPoints)('%s keeps its released exports and props', (path, members) => {
  expect(Object.values(ui.exports)).toContain(path.replace('ui/', './'))
  expect(checkReleasedFile(path, members)).toEqual([])
})

test.each(['charts', 'figures', 'pictures', 'player'])('@peerlab/ui/%s loads in plain Node', async (name) => {
  expect(Object.keys(await import(`@peerlab/ui/${name}`))).not.toEqual([])
})

test.each([
  ['ring grid', 'grid spokes', ['lost ring']],
  ['x! y', 'x y! z!', ['requires y', 'requires z']],
  ['Node Node.x', 'Node Node.y! Arrow Arrow.to!', ['lost Node.x', 'requires Node.y']],
])('a change from "%s" to "%s" is reported as %j', (released, current, changes) => {
  expect(findBreakingChanges(released.split(' '), current.split(' '))).toEqual(changes)
})
