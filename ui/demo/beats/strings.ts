import { isolate } from '../../../shared/text-direction.ts'

export const strings = {
  whatIf: 'What if',
  insteadOf: (value: string, scripted: string) => `${value} instead of ${scripted}`,
  seed: (seed: number) => `seed: ${seed}`,
  node: (node: number, tag?: string) => (tag === undefined ? `node ${node}` : `node ${node} (${isolate(tag)})`),
  nodes: (nodes: number) => `${nodes} nodes`,
  actions: { crash: 'crashed', restart: 'restarted', inject: 'sent forged messages' } as Record<string, string>,
  play: (beat: number, beats: number) => `Play beat ${beat} of ${beats}`,
  /** How a deck's caption refers to the file on disk. */
  yourCode: 'Your code',
  finishedIntro: 'This network runs a finished version of the lab.',
  skip: 'Skip to the result',
  back: 'Back',
  controls: 'Controls',
  time: (unit: string) => `time (${unit})`,
  chart: (metric: string) => `A chart of ${metric} over time, with one line per run`,
}

/** Shows or hides the controls of a demo that has beats. */
export const controlsKey = 'c'
