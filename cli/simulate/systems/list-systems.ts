import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { systems } from '../../../course/field-guide/index.ts'
import { linkToRun, type System } from '../../../course/field-guide/system.ts'
import type { Context } from '../../shared/context.ts'
import { WrongUse } from '../../shared/failure.ts'
import { projectRoot } from '../../shared/project.ts'
import { didYouMean } from '../../shared/suggest.ts'

export interface ListRequest {
  readonly id: string | undefined
  readonly json: boolean
}

/** `peerlab systems`: the field guide in short, or all that it says of one system. */
export function listSystems(context: Context, { id, json }: ListRequest): void {
  const chosen = id === undefined ? systems : [systemNamed(id)]
  if (json) context.out.line(JSON.stringify(chosen.map(describeSystem), null, 2))
  else if (id === undefined) printList(context)
  else for (const system of chosen) printOne(context, system)
}

function systemNamed(id: string): System {
  const found = systems.find((system) => system.id === id.toLowerCase())
  if (found !== undefined) return found
  const known = systems.map((system) => system.id)
  throw new WrongUse(`There is no system "${id}".${didYouMean(id, known)}`, `There is ${known.join(', ')}.`)
}

function describeSystem({ run: _, ...system }: System) {
  return { ...system, link: linkToRun(systemNamed(system.id)) }
}

function printList({ out }: Context): void {
  for (const { id, name, years, taught } of systems) {
    out.line(`${out.bold(id)}: ${name}, ${years}`)
    out.line(`  ${taught}`)
  }
  out.line()
  out.line(`Read more, and run one, with: npx peerlab systems ${systems[0]!.id}`)
}

function printOne({ out }: Context, system: System): void {
  const { name, years, finds, moves, center, taught, status, sources, shows, code } = system
  const link = linkToRun(system)
  out.line(`${out.bold(name)}, ${years}`)
  for (const [label, text] of [
    ['Search', finds],
    ['Transfer', moves],
    ['Center', center],
    ['Lesson', taught],
    [`Status in ${status.month}`, status.text],
  ]) {
    out.line()
    out.line(`${out.bold(`${label}:`)} ${text}`)
  }
  out.line()
  out.line(out.bold('Sources:'))
  for (const { name: source, url } of sources) out.line(`  ${source}: ${url}`)
  out.line()
  if (code !== undefined) {
    out.line(out.bold('With its own packages, on this computer:'))
    out.line()
    out.line(readFileSync(join(projectRoot, code), 'utf8'))
  }
  out.line(shows)
  out.line(`Run it here:       npx peerlab run "${link}"`)
  out.line(`In the playground: npx peerlab open "${link}"`)
}
