import type { Question } from '../protocol/messages.ts'
import type { Phone } from './phones.ts'
import type { StoredQuestion } from './questions.ts'
import type { Store } from '../session/store.ts'

/**
 * Deletes the participants that `rehearse --audience` simulated, with their votes and questions, so that they don't count
 * toward a real session. If no real person has joined, the session is only a rehearsal and keeps them for its report.
 *
 * @param isConnected takes a participant's cookie, so that a rehearsal that's still running keeps its participants
 * @returns the number of participants deleted
 */
export function removeSimulated(store: Store, isConnected: (cookie: string) => boolean = () => false): number {
  const phones = store.table<Phone>('phones')
  if (phones.values().every(({ isSimulated }) => isSimulated)) return 0
  const leaving = [...phones].filter(([cookie, { isSimulated }]) => isSimulated === true && !isConnected(cookie))
  if (leaving.length === 0) return 0
  const numbers = new Set(leaving.map(([, { number }]) => number))
  for (const { id } of store.table<Question>('asked').values())
    for (const number of numbers) store.table(`votes ${id}`).delete(String(number))
  const questions = store.table<StoredQuestion>('questions')
  for (const [id, question] of questions) {
    const wantedBy = question.wantedBy.filter((number) => !numbers.has(number))
    const isAuthorLeaving = wantedBy[0] !== question.wantedBy[0]
    if (isAuthorLeaving) questions.delete(id)
    else if (wantedBy.length < question.wantedBy.length) questions.set(id, { ...question, wantedBy })
  }
  // Delete the participants last, so that the next start can finish the cleanup after a crash.
  for (const [cookie] of leaving) phones.delete(cookie)
  return leaving.length
}
