/** Checks a `<Demo>` without running it, for a plan's slides and for `module check`. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { checkParameters, scenarios, type RunSpec, type Scenario } from '@peerlab/engine'
import * as v from 'valibot'
import { coloredTones, toneName, toneNames } from '../../../recording/tones.ts'
import { placeholderPattern } from '../../../recording/beats.ts'
import { findBeatProblem, type Storyboard } from '../../../recording/check-beats.ts'
import { findControlProblem, type Control } from '../../../recording/controls.ts'
import { readText } from '../../../shared/read-text.ts'
import { courseContents } from '../../shared/course-contents.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { readConstant } from './literals.ts'

interface DemoProps extends Partial<Storyboard> {
  readonly scenario?: string
  readonly seed?: number | string
  readonly set?: RunSpec['parameters']
  readonly actions?: RunSpec['actions']
  readonly controls?: readonly Control[]
  readonly headline?: string
  readonly costs?: readonly string[]
  readonly view?: string
  readonly arrange?: string
}

/** Describes the first mistake in a demo's props. */
export function findDemoProblem(props: DemoProps): string | undefined {
  const { scenario: id = '', seed = 1, set = {}, actions = [], controls = [], headline = [], costs = [], beats } = props
  const scenario = scenarios.find((each) => each.id === id)
  if (scenario === undefined) {
    const known = [...scenarios, ...courseContents().scenarios].map((each) => each.id)
    return `Unknown scenario "${id}".${didYouMean(id, known)}`
  }
  const idle = beats ? undefined : ['intro', 'results', 'arrange', 'chart'].find((name) => name in props)
  if (idle !== undefined) return `"${idle}" has no effect without beats. Add :beats, or remove it.`
  const initial = { scenario: id, seed: Number(seed), parameters: set, actions }
  return (
    findControlProblem(scenario, [controls].flat()) ??
    findUnknown(
      'metric',
      [headline, costs].flat(),
      scenario.measures.map(({ name }) => name),
    ) ??
    [props, ...[beats ?? []].flat()].map((change, beat) => findChangeProblem(scenario, change, beat)).find(Boolean) ??
    (beats && (findBeatProblem(initial, { ...props, beats }) ?? findDisplayProblem(props)))
  )
}

const invalidMarkup = new RegExp(String.raw`\{[\w\s@]*\}|\]\((?!(?:${coloredTones.join('|')})\))`)

/** Finds the mistakes that let a demo run, but keep it from showing what its author meant. */
function findDisplayProblem({ beats = [], results = [], arrange }: DemoProps): string | undefined {
  for (const [index, { caption, label, closeUp }] of beats.entries()) {
    if (invalidMarkup.test(caption.replace(placeholderPattern, '')))
      return `Beat ${index + 1} can't show "${caption}". Write a value as {name}, and colored text as [words](good), (bad), (second), or (special).`
    if (arrange === 'panels' && label === undefined && !closeUp)
      return `Beat ${index + 1} needs a "label" for its panel.`
  }
  return findUnknown('tone', [...beats, ...results].flatMap(({ tone }) => tone ?? []).map(toneName), toneNames)
}

const actionList = v.array(
  v.object({ time: v.number(), input: v.object({ action: v.string(), with: v.looseObject({}) }) }),
)

/** @param beat the number of the beat that makes the change, or 0 for the demo itself */
function findChangeProblem(scenario: Scenario, change: DemoProps | null, beat: number): string | undefined {
  const { set = {}, actions = [] } = change ?? {}
  try {
    checkParameters(scenario.id, scenario.parameters, set)
    if (!v.is(actionList, actions))
      throw new Error("Invalid actions. Write them as [{ time: 500, input: { action: 'crash', with: { node: 3 } } }].")
    for (const { input } of actions) {
      const unknown = findUnknown('action', [input.action], Object.keys(scenario.actions))
      if (unknown !== undefined) throw new Error(unknown)
      checkParameters(input.action, scenario.actions[input.action]!.parameters, input.with)
    }
    return undefined
  } catch (error) {
    return `${beat === 0 ? '' : `Beat ${beat}: `}${(error as Error).message}`
  }
}

/** Describes the first view that the demo's scenario doesn't have. */
export function findViewProblem({ scenario = '', view, beats = [] }: DemoProps): string | undefined {
  const used = [view, ...beats.map((beat) => beat.view)].filter((id) => id !== undefined)
  return used.length === 0 ? undefined : findUnknown('view', used, viewIdsOf(scenario))
}

/** Views are Vue components, which Node can't import, so we read their ids from the source. */
function viewIdsOf(scenario: string): readonly string[] {
  const files = courseContents().modules.map(({ id, root }) => join(root, 'slides', id, 'views', 'index.ts'))
  for (const file of files.filter(existsSync)) {
    const source = readText(file)
    const views = (readConstant(source, 'views') as Record<string, readonly { id?: unknown }[]>)[scenario]
    if (views === undefined) continue
    const ids = [views].flat().map(({ id }) => id)
    if (ids.every((id) => typeof id === 'string')) return ids
    // An entry that isn't a literal is one of the views that this file defines or imports.
    return [...new Set(source.match(/(?<=\bid: '|sketchView\(')[^']+|\b(?:network|world)\b/g))]
  }
  return ['network']
}

function findUnknown(noun: string, used: readonly string[], known: readonly string[]): string | undefined {
  const unknown = [used].flat().find((name) => !known.includes(name))
  return unknown === undefined ? undefined : `Unknown ${noun} "${unknown}". Use one of: ${known.join(', ')}.`
}
