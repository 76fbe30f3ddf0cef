/** Reads and edits the links in the design lab's `designs` object. */
import { findScenario, readLink, toLink, type RunSpec } from '@peerlab/engine'
import { briefs, type Brief } from '../../../labs/15-design/contract/briefs.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import { declaredName, parseSource, readFields, writeFields, type SyntaxNode } from '../editor/object-literal.ts'

export type Settings = NonNullable<RunSpec['parameters']>

/** Returns undefined outside the design lab. Its intro and results show the first brief. */
export function findBrief({ id, tasks }: Lab, step: number): Brief | undefined {
  if (id !== '15-design') return undefined
  return briefs.find((brief) => brief.id === tasks[step]?.id) ?? briefs[0]
}

/** Returns the settings that the student chose, or undefined if the file has something that we shouldn't overwrite. */
export function readSettings(source: string, brief: Brief): Settings | undefined {
  const link = readFields(source, findDesigns)?.[brief.id]
  if (typeof link !== 'string') return undefined
  if (link.trim() === '') return {}
  try {
    const { scenario, parameters = {} } = readLink(link).spec
    if (scenario !== brief.scenario) return undefined
    return Object.fromEntries(Object.entries(parameters).filter(([name]) => brief.free.includes(name)))
  } catch {
    // The check explains what's wrong with the link.
    return undefined
  }
}

export function writeSettings(source: string, { id, scenario }: Brief, settings: Settings): string {
  const { parameters } = findScenario(scenario)
  const changed = Object.entries(settings).filter(([name, value]) => value !== parameters[name]!.default)
  return writeFields(source, findDesigns, {
    [id]: toLink({ scenario, seed: 1, parameters: Object.fromEntries(changed) }),
  })
}

function findDesigns(source: string): SyntaxNode | undefined {
  const declaration = parseSource(source)
    .getChildren('VariableDeclaration')
    .find((each) => declaredName(each, source) === 'designs')
  return declaration?.getChild('ObjectExpression') ?? undefined
}
