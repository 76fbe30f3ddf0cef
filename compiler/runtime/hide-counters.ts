import { stepCounterName } from './step-name.ts'

/** What count-steps.ts inserts as a statement, followed by what's left of a counter in truncated text. */
const statementCounter = /static\{ǂ\(\)\}|const ǂ=true\.ǂ;|ǂ\(\);|ǂ\(?\)?(?=\.\.\.<omitted>| ?…)/g

/** Matches each parenthesis. One that opens a counted expression includes the counter, as we write it or V8 prints it. */
const parenthesis = /\(ǂ(?:\(\),| , |\(\.\.\.\) , )|[()]/g

/**
 * Removes the step counters from text that may quote instrumented code, such as V8's `(ǂ , peers) is not iterable`.
 * Only use it on text for display, because changing the data that nodes exchange could change a grade.
 */
export function hideCounters(text: string): string {
  if (!text.includes(stepCounterName)) return text
  const openParentheses: string[] = []
  return text.replace(statementCounter, '').replace(parenthesis, (token) => {
    if (token !== ')') openParentheses.push(token)
    const opening = token === ')' ? openParentheses.pop() : token
    return opening?.includes(stepCounterName) ? '' : token
  })
}
