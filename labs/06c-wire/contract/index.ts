import { deriveStream, type Random } from '@peerlab/engine'
import type { Contract } from '@peerlab/engine/judging'
import { frameScripts, headerLimitScripts, randomFrameScript } from './frames.ts'
import { answerScript, identifyScripts } from './identify.ts'
import { pingScripts } from './ping.ts'
import { wireQuestions } from './questions.ts'
import { judgeScripts } from './run-script.ts'
import type { Script } from './script.ts'
import { acceptScripts, lazyScripts } from './select.ts'
import { slowReaderScripts, streamLimitScripts, streamScripts, windowScripts } from './streams.ts'

const scriptsByTask: { readonly [task: string]: (random: Random) => Script[] } = {
  ping: pingScripts,
  frames: frameScripts,
  streams: streamScripts,
  select: acceptScripts,
  identify: (random) => [answerScript(), ...identifyScripts(random)],
  window: windowScripts,
  'slow-reader': slowReaderScripts,
  limits: (random) => [...headerLimitScripts(random), ...streamLimitScripts(random)],
  lazy: lazyScripts,
}

const fuzzedScripts = 20

export const contract: Contract = {
  lab: '06c-wire',
  questions: wireQuestions,
  tasks: (draw) =>
    Object.entries(scriptsByTask).map(([id, createScripts]) => {
      const seed = draw.seed(id)
      return { id, check: (subject) => judgeScripts(createScripts(deriveStream(seed, 'scripts')), seed, subject) }
    }),
  async fuzzer(subject, seed) {
    const random = deriveStream(seed, 'fuzzer')
    const scripts = Array.from({ length: fuzzedScripts }, () => randomFrameScript(random))
    const outcome = await judgeScripts(scripts, seed, subject)
    return outcome.finding ? outcome : { measured: [{ name: 'Tries', value: fuzzedScripts, limit: fuzzedScripts }] }
  },
}
