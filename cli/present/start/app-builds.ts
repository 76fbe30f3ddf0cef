import type { BuildProgress } from '../../../shared/build-progress.ts'
import type { App } from '../../../stage/stage-options.ts'
import type { BuildOptions } from './build-decks.ts'
import type { Part } from './parts.ts'

/** Resolves to the directory of an app's build. */
export type Builder = (options: BuildOptions) => Promise<string>

export type BuildStatus =
  | { readonly state: 'ready' }
  | { readonly state: 'failed'; readonly error: unknown }
  /** The progress is undefined until the build tools have loaded. */
  | { readonly state: 'building'; readonly progress?: BuildProgress & { readonly expectedModules: number } }

/** Runs a server's builds. Those that a user is waiting for get normal priority, and the others get the lowest. */
export class AppBuilds {
  readonly #builders: Readonly<Record<App, Builder>>
  readonly #onFailure: (error: unknown, app: App) => void
  readonly #builds = new Map<App, AppBuild>()
  readonly #stop = new AbortController()

  /** @param onFailure called once for each failed build, unless it failed because we stopped it */
  constructor(builders: Readonly<Record<App, Builder>>, onFailure: (error: unknown, app: App) => void) {
    this.#builders = builders
    this.#onFailure = onFailure
  }

  /** Returns the app's latest build, even if it failed. If there's none, starts one at low priority. */
  get(app: App): AppBuild {
    return this.#builds.get(app) ?? this.#start(app, { isUrgent: false })
  }

  /** For a user who's waiting: starts the app's build, promotes it if it's running, or retries it if it has failed. */
  demand(app: App): AppBuild {
    const build = this.#builds.get(app)
    if (build === undefined || build.hasFailed) return this.#start(app, { isUrgent: true })
    build.promote()
    return build
  }

  /** Builds the apps one at a time, each only once no other build is running. */
  async buildInBackground(apps: readonly App[]): Promise<void> {
    for (const app of apps) {
      await this.#idle()
      // The apps share most of their sources, so after one failure, the others would only repeat the error.
      const hasFailure = this.#builds.values().some(({ hasFailed }) => hasFailed)
      if (hasFailure || this.#stop.signal.aborted) return
      this.get(app)
    }
    await this.#idle()
  }

  /** Kills all builds, and resolves once their unfinished output has been removed. */
  async stop(): Promise<void> {
    this.#stop.abort()
    await this.#idle()
  }

  async #idle(): Promise<void> {
    await Promise.allSettled(Array.from(this.#builds.values(), ({ directory }) => directory))
  }

  #start(app: App, { isUrgent }: { readonly isUrgent: boolean }): AppBuild {
    const { signal } = this.#stop
    const build = new AppBuild((options) => this.#builders[app]({ ...options, signal }), isUrgent)
    build.directory.catch((error: unknown) => signal.aborted || this.#onFailure(error, app))
    this.#builds.set(app, build)
    return build
  }
}

/** One attempt to build an app. */
export class AppBuild {
  readonly directory: Promise<string>
  /** False if the cache already had the build. */
  wasNeeded = false
  readonly #lowPriority = new AbortController()
  /** Resolves once we know whether the cache has the build. */
  readonly #lookup = Promise.withResolvers<void>()
  #status: BuildStatus = { state: 'building' }
  #readProgress: (() => void) | undefined

  constructor(builder: Builder, isUrgent: boolean) {
    if (isUrgent) this.promote()
    this.directory = this.#run(builder)
  }

  get hasFailed(): boolean {
    return this.#status.state === 'failed'
  }

  promote(): void {
    this.#lowPriority.abort()
  }

  /** Never says `building` for a build that's in the cache, so a later start doesn't flash the progress page. */
  async status(): Promise<BuildStatus> {
    await this.#lookup.promise
    if (this.#status.state === 'building') this.#readProgress?.()
    return this.#status
  }

  async #run(builder: Builder): Promise<string> {
    try {
      const directory = await builder({
        lowPriorityUntil: this.#lowPriority.signal,
        onCacheMiss: (part, getProgress) => this.#follow(part, getProgress),
      })
      this.#status = { state: 'ready' }
      return directory
    } catch (error) {
      this.#status = { state: 'failed', error }
      throw error
    } finally {
      this.#lookup.resolve()
    }
  }

  #follow({ expectedModules }: Part, getProgress: () => BuildProgress | undefined): void {
    this.wasNeeded = true
    this.#lookup.resolve()
    if (expectedModules === undefined) return
    this.#readProgress = () => {
      const progress = getProgress()
      if (progress !== undefined) this.#status = { state: 'building', progress: { ...progress, expectedModules } }
    }
  }
}
