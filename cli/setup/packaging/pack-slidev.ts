/**
 * `npm run pack:slidev [dir]`: packs the demos as a Slidev addon and our design as a Slidev theme, so that other decks
 * can install them with npm.
 */
import { cpSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { createContext } from '../../shared/context.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { repositoryField, writeManifest } from '../packed-manifest.ts'
import { projectRoot } from '../../shared/project.ts'
import { runNpm } from '../../shared/run-npm.ts'
import { builtDemos } from '../../present/start/build-decks.ts'
import { writeAddon } from '../../present/start/write-addon.ts'
import { writeSlidevTheme } from './slidev-theme.ts'

const target = resolve(process.argv[2] ?? '.')
using tempDir = createTempFolder('slidev')
const addon = join(tempDir.path, 'addon')
const theme = join(tempDir.path, 'theme')
await writeAddonPackage(addon)
writeSlidevTheme(theme)
for (const folder of [addon, theme])
  process.stdout.write(runNpm(folder, 'pack', '--silent', '--pack-destination', target))

async function writeAddonPackage(folder: string): Promise<void> {
  await writeAddon(folder, await builtDemos(createContext([]), { builtInOnly: true }))
  cpSync(join(projectRoot, 'LICENSE'), join(folder, 'LICENSE'))
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as object
  writeManifest(folder, { ...manifest, ...repositoryField('apps/embed/addon') })
}
