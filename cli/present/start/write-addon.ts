import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { projectRoot } from '../../shared/project.ts'

/**
 * Writes the Slidev addon into a directory.
 *
 * @param demosDir the build of the embeddable demos
 */
export async function writeAddon(dir: string, demosDir: string): Promise<void> {
  const source = join(projectRoot, 'apps', 'embed', 'addon')
  copyDirectory(source, dir)
  for (const file of ['peerlab-demo.js', 'simulator.js']) cpSync(join(demosDir, file), join(dir, 'player', file))
  // The config imports the loop guard, and the addon has to work without Peerlab.
  await build({
    entryPoints: [join(source, 'vite.config.ts')],
    outfile: join(dir, 'vite.config.ts'),
    bundle: true,
    format: 'esm',
    platform: 'node',
    logLevel: 'silent',
  })
}
