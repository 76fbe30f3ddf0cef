import { parse } from 'acorn'
import { instrumentLoops, withInsertions } from '../syntax-tree.ts'
import { loopListenerName } from './loop-listener.ts'

const iterationsPerReport = 256

/**
 * Makes each long loop report its line, without moving any line. A browser can only stop an infinite loop by
 * terminating its worker, so the page has to learn beforehand where the code is.
 */
export function reportLoops(script: string): string {
  try {
    const insertions = instrumentLoops(parse(script, { ecmaVersion: 'latest', locations: true }), ({ start, loc }) => {
      const count = `ǂcount${start}`
      const isDue = `++${count}%${iterationsPerReport}===0&&typeof ${loopListenerName}==='function'`
      return { setup: `let ${count}=0;`, perIteration: `if(${isDue})${loopListenerName}(${loc!.start.line},${count});` }
    })
    return withInsertions(script, insertions)
  } catch (error) {
    // The runtime has better messages for invalid syntax and excessive nesting.
    if (error instanceof SyntaxError || error instanceof RangeError) return script
    throw error
  }
}
