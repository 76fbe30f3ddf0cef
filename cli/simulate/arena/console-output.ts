import { formatLogLine, SubjectRecorder, type Subject } from '@peerlab/engine/judging'
import { safeLine } from '../../../shared/safe-text.ts'

const maxLines = 200
const maxLineLength = 200

/** Collects the start of a player's console output in one match, labeled with time and node. */
export class ConsoleOutput {
  readonly lines: string[] = []
  readonly #recorder: SubjectRecorder

  /** @param createSubject creates the wrapper that runs the player's code and passes its console output to `onPrint` */
  constructor(createSubject: (onPrint: (text: string) => void) => Subject) {
    this.#recorder = new SubjectRecorder(createSubject((text) => this.#print(text)))
  }

  /** The game must call the player's code through this wrapper, so that we know which node is running. */
  get subject(): Subject {
    return this.#recorder.subject
  }

  #print(text: string): void {
    if (this.lines.length >= maxLines) return
    const lines = this.#recorder.label(text.replace(/\n$/, '')).slice(0, maxLines - this.lines.length)
    for (const line of lines) this.lines.push(safeLine(formatLogLine(line), maxLineLength))
  }
}
