import { labBoardPath, type BoardCommand, type CodePreview } from '../../../stage/protocol/lab-board.ts'
import { strings } from './strings.ts'

/** Rejects with a message for the presenter. */
export async function sendCommand(command: BoardCommand): Promise<CodePreview | null> {
  const response = await fetch(labBoardPath, { method: 'POST', body: JSON.stringify(command) }).catch(() => undefined)
  if (response === undefined) throw new Error(strings.board.unreachable)
  if (!response.ok) throw new Error(await response.text())
  return (await response.json()) as CodePreview | null
}
