import { createHash } from 'node:crypto'
import { join } from 'node:path'
import vue from '@vitejs/plugin-vue'
import { createServer, type ViteDevServer } from 'vite'
import type { ShownDemo } from '../../../recording/demos-of.ts'
import type { Still } from '../still.ts'

const slides = join(import.meta.dirname, '..', '..')
const stills = join(slides, 'read', 'stills')
const instead = (find: RegExp, file: string) => ({ find, replacement: join(stills, file) })

/** Draws the still pictures of demos, with the views of the player, in this process. */
export class StillDrawer {
  #server: Promise<ViteDevServer> | undefined
  /** Of the components, as far as they have been loaded. */
  readonly #styles = new Map<string, string>()

  /** One at a time: a recorded run may take much memory. */
  #last: Promise<unknown> = Promise.resolve()

  /** @param emit keeps a picture as a file, and returns where it will be, from the site's root on */
  draw(demo: ShownDemo, emit: (name: string, svg: string) => string): Promise<Still> {
    const drawn = this.#last.then(() => this.#drawNow(demo, emit))
    this.#last = drawn.catch(() => {})
    return drawn
  }

  async #drawNow(demo: ShownDemo, emit: (name: string, svg: string) => string): Promise<Still> {
    const server = await (this.#server ??= this.#start())
    const path = join(stills, 'draw-still.ts')
    const { drawStill } = (await server.ssrLoadModule(path)) as typeof import('../stills/draw-still.ts')
    const still = await drawStill(demo, this.#styles)
    const pictures = still.pictures.map(({ svg, ...rest }) => {
      const digest = createHash('sha256').update(svg).digest('hex').slice(0, 16)
      return { ...rest, path: emit(`${digest}.svg`, svg) }
    })
    return { ...still, pictures }
  }

  async close(): Promise<void> {
    const server = await this.#server
    this.#server = undefined
    await server?.close()
  }

  #start(): Promise<ViteDevServer> {
    const styles = this.#styles
    return createServer({
      configFile: false,
      root: slides,
      appType: 'custom',
      logLevel: 'warn',
      server: { middlewareMode: true, hmr: false, ws: false, watch: null },
      optimizeDeps: { noDiscovery: true, include: [] },
      // Node loads the engine itself: what Vite makes of a module reaches each import through an object, and simulates slower.
      ssr: { external: ['@peerlab/engine'] },
      plugins: [
        vue(),
        {
          name: 'peerlab:collect-styles',
          transform(code, id) {
            if (/\?vue&type=style/.test(id)) styles.set(id, code)
          },
        },
      ],
      resolve: {
        alias: [
          instead(/^\..*\/DemoNetwork\.vue$/, 'StillNetwork.vue'),
          instead(/^\..*\/use-size\.ts$/, 'use-size.ts'),
        ],
      },
    })
  }
}
