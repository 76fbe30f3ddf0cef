import type { Question, Verdict } from '@peerlab/engine/judging'
import { labCodeTimeoutMs, Watchdog } from '../theme/player/watchdog.ts'
import type { News, Order } from './messages.ts'
import { workerFor } from './run-place.ts'
import { strings } from './strings.ts'

/** A worker that is not there after this long, in ms, will not come. The machine may be busy. */
const loadingPatience = 30_000

export interface Listener {
  readonly onBegin?: (task: string) => void
  readonly onVerdict?: (verdict: Verdict) => void
  readonly onPrinted?: (text: string) => void
  readonly onQuestions?: (questions: readonly Question[] | undefined) => void
}

/** How a judging ended. */
export type End =
  | { readonly kind: 'done' }
  /** The code did not come back; the worker that it ran in is gone. */
  | { readonly kind: 'hung' }
  | { readonly kind: 'broken'; readonly message: string }

/** Judges code in a worker of its own, and ends it: at the end, when the code hangs, or when the signal says so. */
export function judgeInWorker(order: Order, signal: AbortSignal, to: Listener): Promise<End> {
  const worker = workerFor(order)
  const watchdog = new Watchdog()
  return new Promise<End>((resolve) => {
    worker.onerror = (event) => resolve({ kind: 'broken', message: event.message || strings.checks.noWorker })
    worker.onmessage = ({ data: news }: MessageEvent<News>) => {
      // What is printed is no sign that a loop ends.
      if (news.kind === 'printed') return to.onPrinted?.(news.text)
      watchdog.restart(labCodeTimeoutMs, () => resolve({ kind: 'hung' }))
      if (news.kind === 'begin') to.onBegin?.(news.task)
      else if (news.kind === 'verdict') to.onVerdict?.(news.verdict)
      else if (news.kind === 'questions') {
        to.onQuestions?.(news.questions)
        resolve({ kind: 'done' })
      } else if (news.kind !== 'alive') resolve(news)
    }
    signal.addEventListener('abort', () => resolve({ kind: 'done' }))
    watchdog.restart(loadingPatience, () => resolve({ kind: 'broken', message: strings.checks.noWorker }))
  }).finally(() => {
    watchdog.stop()
    worker.terminate()
  })
}
