import type { FailureDiagram } from '@peerlab/engine/judging'

/** Returns a failure's headline as one string, with any code still in backticks. */
export function headlineText({ headline, sentence }: FailureDiagram): string {
  return headline ?? `${sentence.should}, but ${sentence.but}.`
}
