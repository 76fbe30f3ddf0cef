import { vi } from 'vitest'
import type { EntryChange, ServerMessage } from '../../../stage/protocol/messages.ts'
import { settle, stopTime } from './page.ts'

/**
 * Opens a new window in a session, with the test as the server. Import the code under test after calling this.
 *
 * @param isPresenter null if the server hasn't answered yet
 */
export async function joinRoom(isPresenter: boolean | null = true) {
  stopTime()
  vi.resetModules()
  const { joinRoom: join, room } = await import('../../../ui/room/room-state.ts')
  const sent: EntryChange[] = []
  let receive: (news: ServerMessage) => void = () => undefined
  void join((listener) => {
    receive = listener
    return (change) => void sent.push(change)
  })
  const welcome = (leads: boolean, entries: ServerMessage['entries'] = []): void =>
    receive({ entries, welcome: { leads, hasOldKey: false, room: 'a' } })
  if (isPresenter !== null) welcome(isPresenter)
  return {
    room,
    welcome,
    /** Returns the changes that the window has sent since the last call. */
    takeSent: async (): Promise<EntryChange[]> => {
      await settle()
      return sent.splice(0)
    },
    /** Delivers a change from the server or from another window. */
    tell: async (name: string, value: unknown): Promise<void> => {
      receive({ entries: [[name, value]] })
      await settle()
    },
  }
}
