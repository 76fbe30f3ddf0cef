import { scenarios } from '@peerlab/engine'
import { createContext } from '../../cli/shared/context.ts'
import { createProgram } from '../../cli/main.ts'
import { cliReference } from './cli-reference.ts'
import { scenarioReference } from './scenario-reference.ts'

/** The generated pages of the manual, by path from the project root. */
export function referencePages(): { readonly [path: string]: string } {
  return {
    'docs/cli-reference.md': cliReference(createProgram(createContext([]))),
    'docs/scenario-reference.md': scenarioReference(scenarios),
  }
}
