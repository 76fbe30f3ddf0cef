import { join } from 'node:path'
import { expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import ui from '../../../ui/package.json' with { type: 'json' }
import { readMembers } from '../../support/read-members.ts'

// Authors' modules depend on these names, so a lost export or a newly required prop needs a step in CHANGELOG.md.
test('@peerlab/ui has the exports and props that the manual promises', async () => {
  const entryPoints = Object.entries(ui.exports).map(([name, file]) => {
    const members = readMembers(join(projectRoot, 'ui', file))
    const byExport = Map.groupBy(members, (member) => member.split('.')[0])
    const lines = Array.from(byExport, ([exported, group]) => `  ${group.join(' ').replaceAll(`${exported}.`, '')}\n`)
    return `${name}\n${lines.join('')}`
  })
  await expect(entryPoints.join('\n')).toMatchFileSnapshot('snapshots/entry-points.txt')
})

test.each(['charts', 'figures', 'pictures', 'player'])('@peerlab/ui/%s loads in plain Node', async (name) => {
  expect(Object.keys(await import(`@peerlab/ui/${name}`))).not.toEqual([])
})
