/** Reads the structure of a plan's YAML file, including the steps that it takes from other plans. */
import { resolve } from 'node:path'
import { fileKinds } from '../../../shared/file-limits.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { readCourseSlides, type CourseSlideEntry } from './course-slides.ts'
import { builtInPlans, type PlanLocation } from './find-plan.ts'
import { selectSteps } from './included-steps.ts'
import { pathFrom, type Fail } from './plan-files.ts'
import { readStepFields, stepFix, type PlanStep, type SourceContext, type StepFields } from './plan-step.ts'
import { parseYaml, quote, quotePath, type YamlValue } from '../../shared/yaml-file.ts'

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

type PlanFields = Partial<Record<(typeof planKeys)[number], YamlValue>>

export interface PlanSource {
  readonly fields: PlanFields
  /** The agenda, with each `plan` step replaced by that plan's steps. */
  readonly steps: readonly PlanStep[]
  /** The items of `course-slides`. Those of included plans come first, so that this plan's win. */
  readonly courseSlides: readonly CourseSlideEntry[]
}

/** @param includers the plans through which this one is included */
export function readPlanSource(
  path: string,
  context: SourceContext,
  fail: Fail,
  includers: readonly string[] = [],
): PlanSource {
  if (includers.includes(resolve(path))) throw fail(`The plan ${quotePath(path)} includes itself.`, 'Remove this step.')
  const root = parseYaml(path, context.files.text(path, fileKinds.plan, fail))
  const fields = withoutEmpty(
    root.fields(planKeys, 'A plan has a title and an agenda. To get a starting file, run: npx peerlab plan new'),
  )
  const parts = (fields.agenda?.list() ?? []).map(readStepFields).map((step) => ({
    step,
    included: step.plan && includePlan(step, context, [...includers, resolve(path)]),
  }))
  const steps = parts
    .flatMap(({ step, included }): readonly PlanStep[] => included?.steps ?? [{ fields: step, skippedIds: [] }])
    .map((step) => ({
      ...step,
      hasCovers: fields['module-covers']?.boolean() ?? step.hasCovers,
      hasOptionalSlides: fields['optional-slides']?.boolean() ?? step.hasOptionalSlides,
    }))
  if (steps.length === 0) throw (fields.agenda ?? root).error('The plan has no steps under "agenda".', stepFix)
  // A plan that only adds slides of its own to another plan is the same talk, with the same title and time slot.
  const [base, ...others] = parts.filter(({ step }) => (step.slides ?? step.questions) === undefined)
  const inherited = parts.flatMap(({ included }) => included?.courseSlides ?? [])
  const addsMaterial = parts.filter(({ step }) => (step.plan ?? step.module ?? step.lab) !== undefined).length > 1
  return {
    fields: { ...(others.length === 0 && base?.included?.fields), ...fields },
    steps,
    courseSlides: [
      ...(addsMaterial ? inherited.map(withoutOverview) : inherited),
      ...readCourseSlides(fields['course-slides'], steps, context),
    ],
  }
}

/** A built-in plan's notes for the agenda and the closing slide describe that plan alone. */
function withoutOverview(entry: CourseSlideEntry): CourseSlideEntry {
  const { notes, ...fields } = entry.fields
  const isBuiltIn = builtInPlans().some(({ path }) => path === notes?.path)
  return isBuiltIn && ['course/agenda', 'course/end'].includes(entry.id) ? { ...entry, fields } : entry
}

/** A key without a value, such as a `logo:` that's still to be filled in, counts as absent. */
function withoutEmpty(fields: PlanFields): PlanFields {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !value.isEmpty))
}

function includePlan(step: StepFields, context: SourceContext, includers: readonly string[]): PlanSource {
  const plan = step.plan!
  const { path, isBuiltIn } = findIncluded(plan)
  const source = readPlanSource(path, context, plan.error.bind(plan), includers)
  const includedAt = step.skip ?? step.only ?? (isBuiltIn ? plan : undefined)
  const steps = selectSteps(source.steps, step, context)
  return { ...source, steps: steps.map((each) => ({ ...each, includedAt: includedAt ?? each.includedAt })) }
}

function findIncluded(value: YamlValue): Pick<PlanLocation, 'path' | 'isBuiltIn'> {
  const name = value.text()
  if (/[\\/.]/.test(name)) return { path: pathFrom(value.path, name), isBuiltIn: false }
  const plans = builtInPlans()
  const found = plans.find(({ id }) => id === name.toLowerCase())
  if (found !== undefined) return found
  const ids = plans.map(({ id }) => id)
  throw value.error(
    `Unknown plan ${quote(name)}.${didYouMean(name, ids)}`,
    'Name a YAML file, or one of the plans in: npx peerlab plan list',
  )
}
