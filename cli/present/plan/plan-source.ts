/** Reads the structure of a plan's YAML file, including the steps that it takes from other plans. */
import { resolve } from 'node:path'
import { slugOf } from '../../../course/decks/slide-ids.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { builtInPlans } from './find-plan.ts'
import { pathFrom, type Fail, type PlanFiles } from './plan-files.ts'
import { parseYaml, quote, type YamlValue } from '../../shared/yaml-file.ts'

const planKeys = [
  'title',
  'name',
  'logo',
  'starts',
  'minutes',
  'optional-slides',
  'module-covers',
  'course-slides',
  'agenda',
] as const

/** Each kind of step, with the other keys that it can have. */
const stepOptions = {
  module: ['only', 'skip', 'title'],
  slides: ['title'],
  lab: ['minutes', 'notes'],
  break: ['title', 'notes'],
  plan: ['only', 'skip'],
} as const
const stepKinds = Object.keys(stepOptions) as readonly StepKind[]
const stepKeys = [...stepKinds, ...new Set(Object.values(stepOptions).flat())]
const stepFix =
  'Write each step as "- module: 03-gossip", "- lab: 03-gossip", "- break: 10", or "- slides: welcome.md".'

type StepKind = keyof typeof stepOptions
export type StepFields = Partial<Record<(typeof stepKeys)[number], YamlValue>>

export interface PlanSource {
  readonly fields: Partial<Record<(typeof planKeys)[number], YamlValue>>
  /** The agenda, with each `plan` step replaced by that plan's steps. */
  readonly steps: readonly StepFields[]
  /** The items of `course-slides`. Those of included plans come first, so that this plan's win. */
  readonly courseSlides: readonly YamlValue[]
}

/** @param includers the plans through which this one is included */
export function readPlanSource(
  path: string,
  files: PlanFiles,
  fail: Fail,
  includers: readonly string[] = [],
): PlanSource {
  if (includers.includes(resolve(path))) throw fail(`The plan ${quote(path)} includes itself.`, 'Remove this step.')
  const root = parseYaml(path, files.text(path, fail))
  const fields = root.fields(
    planKeys,
    'A plan has a title and an agenda. To get a starting file, run: npx peerlab plan new',
  )
  const steps: StepFields[] = []
  const courseSlides: YamlValue[] = []
  for (const step of (fields.agenda?.list() ?? []).map(readStepFields)) {
    const { plan } = step
    if (plan === undefined) {
      steps.push(step)
      continue
    }
    const included = readPlanSource(includedPath(plan), files, plan.error.bind(plan), [...includers, resolve(path)])
    steps.push(...selectSteps(included.steps, step))
    courseSlides.push(...included.courseSlides)
  }
  if (steps.length === 0) throw (fields.agenda ?? root).error('The plan has no steps under "agenda".', stepFix)
  return { fields, steps, courseSlides: [...courseSlides, ...(fields['course-slides']?.list() ?? [])] }
}

function includedPath(value: YamlValue): string {
  const name = value.text()
  if (/[\\/.]/.test(name)) return pathFrom(value.path, name)
  const plans = builtInPlans()
  const found = plans.find(({ id }) => id === name.toLowerCase())
  if (found !== undefined) return found.path
  const ids = plans.map(({ id }) => id)
  throw value.error(
    `Unknown plan ${quote(name)}.${didYouMean(name, ids)}`,
    'Name a YAML file, or one of the plans in: npx peerlab plan list',
  )
}

function selectSteps(steps: readonly StepFields[], { only, skip }: StepFields): readonly StepFields[] {
  const findSteps = (list: YamlValue | undefined): readonly StepFields[] =>
    (list?.list() ?? []).flatMap((title) => stepsWithTitle(steps, title))
  const wanted = findSteps(only)
  const skipped = findSteps(skip)
  return [...new Set(wanted.length > 0 ? wanted : steps)].filter((step) => !skipped.includes(step))
}

function stepsWithTitle(steps: readonly StepFields[], value: YamlValue): readonly StepFields[] {
  const found = steps.filter(({ title }) => title !== undefined && slugOf(title.text()) === slugOf(value.text()))
  if (found.length > 0) return found
  const titles = [...new Set(steps.flatMap(({ title }) => title?.text() ?? []))]
  throw value.error(
    `That plan has no step with the title ${quote(value.text())}.${didYouMean(value.text(), titles)}`,
    titles.length === 0
      ? 'Its steps have no titles, so include all of it.'
      : `Its titles are: ${titles.map(quote).join(', ')}.`,
  )
}

function readStepFields(step: YamlValue): StepFields {
  const fields = step.fields(stepKeys, stepFix)
  const kind = (Object.keys(fields) as StepKind[]).find((key) => stepKinds.includes(key))
  if (kind === undefined)
    throw step.error(
      `The step ${quote(step.written)} has no module, lab, break, slides, or plan.`,
      `${stepFix} Start only the first line of a step with a dash.`,
    )
  const options: readonly string[] = stepOptions[kind]
  for (const [key, value] of Object.entries(fields)) {
    if (key === kind || options.includes(key)) continue
    const fix =
      key in stepOptions
        ? `To start a new step, write "- ${key}:" with a dash.`
        : `A ${kind} step accepts: ${options.join(', ')}.`
    throw value.error(`A ${kind} step can't have the key "${key}".`, fix)
  }
  return fields
}
