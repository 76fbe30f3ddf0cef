import type { WatchState } from '../../course/labs/watch-state.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { exitOnSignals } from '../shared/batch/stop-signals.ts'
import { openInBrowser } from '../shared/browser/open-browser.ts'
import type { Context } from '../shared/context.ts'
import type { CheckOptions } from './check-lab.ts'
import { LabChecker } from './lab-checker.ts'
import { ProgressFile } from './progress.ts'
import { resolveLab } from './resolve-lab.ts'
import { resolveSession } from './room.ts'
import { LabWatch } from './watch/lab-watch.ts'

/** Serves the page that shows the picture and the failure of the lab that's being watched. */
export type ServePage = (getState: () => WatchState) => Promise<{ readonly url: string; close(): unknown }>

/** Implements `peerlab lab watch`, which leads the student through one lab after another. */
export async function watchLab(
  context: Context,
  lab: string | undefined,
  servePage: ServePage,
  options: CheckOptions = {},
): Promise<void> {
  exitOnSignals(['SIGTERM', 'SIGHUP'])
  resolveSession(options)
  let manifest: Manifest | undefined = resolveLab(lab, new ProgressFile())
  let { lang } = options
  let watch: LabWatch
  let page: ReturnType<ServePage> | undefined
  const openPage = async (): Promise<string> => {
    const serve = () => servePage(() => watch.state)
    page = page?.catch(serve) ?? serve()
    const { url } = await page
    openInBrowser(context, url)
    return url
  }
  try {
    while (manifest !== undefined) {
      const checker = LabChecker.open(context.out, manifest, lang)
      if (lab === undefined) checker.noteChangedLabs()
      lang = undefined // The choice is remembered, and the next lab may not support it.
      watch = new LabWatch(context, checker, openPage)
      manifest = await watch.run().finally(() => checker.close())
    }
  } finally {
    await (await page?.catch(() => undefined))?.close()
  }
  context.out.line('To continue, run: npx peerlab lab watch')
}
