/**
 * A process of its own: `print-server.ts <deck> --port <number>` serves a deck for printing. Slidev has the page with all
 * slides on it in its export mode only, and gives that mode to nobody but its own export command.
 */
import { join } from 'node:path'
import { createServer, resolveOptions } from '@slidev/cli'
import { engineEntries } from '../../course/engine-entries.ts'
import { projectRoot } from '../project.ts'
import { printPlugin } from './print-plugin.ts'

const [entry, , port] = process.argv.slice(2)
const options = await resolveOptions({ entry: entry! }, 'export')
const server = await createServer(options, {
  plugins: [printPlugin],
  // A deck that is edited meanwhile is printed as it was.
  server: { port: Number(port), strictPort: true, watch: null },
  // The page and the worker of each demo would each load the engine's 600 files. Vite does not notice when they change,
  // so it bundles them for each export.
  optimizeDeps: { include: Object.keys(engineEntries), force: true },
  // Otherwise slides that are presented meanwhile would be made anew.
  cacheDir: join(projectRoot, 'node_modules', '.vite-print'),
})
await server.listen()
