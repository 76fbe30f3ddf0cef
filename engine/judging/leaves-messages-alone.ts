import type { Property } from './judge.ts'
import { ms } from './format.ts'

/**
 * Checks that handlers treat messages as immutable.
 *
 * @param instead Advice on what a handler should do if it needs a different value.
 */
export function leavesMessagesAlone(instead: string): Property {
  return {
    title: "handlers don't modify the messages they receive",
    check({ trace, changes: [change] }) {
      if (change === undefined) return undefined
      const { event, node, difference } = change
      return {
        rule: 'input/immutable',
        sentence: {
          should: `Node ${node} should leave the message that it received unchanged`,
          but: `it changed message${difference}`,
        },
        note: `Other nodes may share that object, so the check expects ${instead}`,
        expected: instead,
        happened:
          `at ${ms(trace.event(event).time)} node ${node} changed the message it received ` +
          `(message${difference}), but other nodes may share that object`,
        at: event,
        mark: 'changes the message',
      }
    },
  }
}
