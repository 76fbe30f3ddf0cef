/**
 * `npm run pack:slidev [folder]`: the demos as an addon and the look as a theme, for anybody's Slidev decks. Both are files
 * that npm installs.
 */
import { cpSync, mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { createContext } from '../../shared/context.ts'
import { repositoryField, writeManifest } from '../packed-manifest.ts'
import { projectRoot } from '../../shared/project.ts'
import { tidyUp } from '../../shared/remove-folder.ts'
import { runNpm } from '../../shared/run-npm.ts'
import { builtDemos } from '../../present/start/build-decks.ts'
import { writeSlidevTheme } from './slidev-theme.ts'

const target = resolve(process.argv[2] ?? '.')
const place = mkdtempSync(join(tmpdir(), 'peerlab-slidev-'))
try {
  const [addon, theme] = [join(place, 'addon'), join(place, 'theme')]
  await writeAddon(addon)
  writeSlidevTheme(theme)
  for (const folder of [addon, theme])
    process.stdout.write(runNpm(folder, 'pack', '--silent', '--pack-destination', target))
} finally {
  tidyUp(place)
}

async function writeAddon(folder: string): Promise<void> {
  cpSync(join(projectRoot, 'slides', 'embed', 'addon'), folder, { recursive: true })
  cpSync(join(projectRoot, 'LICENSE'), join(folder, 'LICENSE'))
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as object
  writeManifest(folder, { ...manifest, ...repositoryField('slides/embed/addon') })
  const demos = await builtDemos(createContext([]))
  for (const file of ['peerlab-demo.js', 'simulator.js']) cpSync(join(demos, file), join(folder, 'player', file))
}
