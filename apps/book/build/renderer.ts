import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { createServer, mergeConfig, type InlineConfig, type Plugin, type Rolldown, type ViteDevServer } from 'vite'
import type { SlideDemo } from '../../../recording/extract-demos.ts'
import type { Still } from '../stills/still.ts'

const stills = join(import.meta.dirname, '..', 'stills')
const replaceModule = (find: RegExp, file: string) => ({ find, replacement: join(stills, file) })

type Build = Pick<Rolldown.PluginContext, 'emitFile' | 'getFileName' | 'warn'>

/** Runs the book's own components in Node, to prerender its pages and to draw stills of its demos. */
export class Renderer {
  readonly #sharedConfig: () => InlineConfig
  #build: Build | undefined
  #server: Promise<ViteDevServer> | undefined
  /** The CSS of every component that has been loaded so far. */
  readonly #styles = new Map<string, string>()

  /** The browser's build and the prerendered page ask for the same stills. */
  readonly #stills = new Map<string, Promise<Still>>()
  /** Stills are rendered one at a time, because a recorded run can use a lot of memory. */
  #queue: Promise<unknown> = Promise.resolve()

  /** @param sharedConfig returns the plugins and aliases that the browser's build also uses */
  constructor(sharedConfig: () => InlineConfig) {
    this.#sharedConfig = sharedConfig
  }

  /** Returns a page's HTML. Authors' code may need a browser, so a failure is only a warning. */
  async prerender(id: string, build: Build): Promise<string | undefined> {
    this.#build = build
    const warnAbout = (subject: string) => (error: unknown) => {
      build.warn(`${subject} read/${id} needs JavaScript, because it failed in Node: ${String(error)}`)
      return undefined
    }
    const { prerender } = (await this.#load('prerender.ts')) as typeof import('../stills/prerender.ts')
    // When several components fail at once, Vue awaits only the first, and the others would end the process.
    const onFigureError = warnAbout('A figure in')
    process.on('unhandledRejection', onFigureError)
    try {
      return await prerender(id, onFigureError).catch(warnAbout('The page'))
    } finally {
      await setImmediate()
      process.off('unhandledRejection', onFigureError)
    }
  }

  /** @param emit saves an image and returns its path relative to the site root */
  draw(demo: SlideDemo, emit: (name: string, svg: string) => string): Promise<Still> {
    const key = JSON.stringify(demo)
    const drawn = this.#stills.get(key) ?? this.#queue.then(() => this.#drawNow(demo, emit))
    this.#stills.set(key, drawn)
    this.#queue = drawn.catch(() => {})
    return drawn
  }

  async #drawNow(demo: SlideDemo, emit: (name: string, svg: string) => string): Promise<Still> {
    const { drawStill } = (await this.#load('draw-still.ts')) as typeof import('../stills/draw-still.ts')
    const still = await drawStill(demo, this.#styles)
    const save = (svg: string) => emit(`${createHash('sha256').update(svg).digest('hex').slice(0, 16)}.svg`, svg)
    const pictures = still.pictures.map(({ svg, phoneSvg, ...rest }) => ({
      ...rest,
      path: save(svg),
      phonePath: phoneSvg && save(phoneSvg),
    }))
    return { ...still, pictures }
  }

  async close(): Promise<void> {
    const server = await this.#server
    this.#server = undefined
    await server?.close()
  }

  async #load(file: string): Promise<unknown> {
    const server = await (this.#server ??= this.#start())
    return await server.ssrLoadModule(join(stills, file))
  }

  /** Gives a chapter's images their URLs in the built site, instead of their paths on this machine. */
  #assetsPlugin(): Plugin {
    let isAsset: (id: string) => boolean
    return {
      name: 'peerlab:built-assets',
      enforce: 'pre',
      configResolved: ({ assetsInclude }) => {
        isAsset = assetsInclude
      },
      load: (id) => {
        const file = id.replace(/\?url$/, '')
        if (this.#build === undefined || file.includes('?') || (file === id && !isAsset(file))) return undefined
        const asset = this.#build.emitFile({ type: 'asset', name: basename(file), source: readFileSync(file) })
        return `export default ${JSON.stringify(`../${this.#build.getFileName(asset)}`)}`
      },
    }
  }

  #start(): Promise<ViteDevServer> {
    const styles = this.#styles
    const config: InlineConfig = {
      configFile: false,
      appType: 'custom',
      logLevel: 'warn',
      server: { middlewareMode: true, hmr: false, ws: false, watch: null },
      optimizeDeps: { noDiscovery: true, include: [] },
      // Let Node load the engine directly. Vite's SSR transform routes imports through an object, which slows
      // simulations.
      ssr: { external: ['@peerlab/engine'] },
      plugins: [
        this.#assetsPlugin(),
        {
          name: 'peerlab:collect-styles',
          transform(code, id) {
            if (/\?vue&type=style/.test(id)) styles.set(id, code)
          },
        },
      ],
      resolve: {
        alias: [
          replaceModule(/^\..*\/DemoNetwork\.vue$/, 'StillNetwork.vue'),
          replaceModule(/^\..*\/use-size\.ts$/, 'use-size.ts'),
        ],
      },
    }
    return createServer(mergeConfig(this.#sharedConfig(), config))
  }
}
