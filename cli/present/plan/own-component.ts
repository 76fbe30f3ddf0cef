/** Reads the demo, drawing, or vote on one of a presenter's slides. */
import * as v from 'valibot'
import type { OwnComponent } from '../../../course/decks/workshops.ts'
import { readDrawnRun } from '../../../recording/drawn-run.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { attributeOf, findTags, lineAt, type Attribute, type ComponentTag } from '../../../shared/component-tags.ts'
import { findDemoProblem, findViewProblem } from './demo-problems.ts'
import { isLiteral, itemOffsets, parseLiteral } from './literals.ts'
import { findUnloadedScenario } from './module-demos.ts'
import { inlineMath } from '../../../course/decks/markdown-math.ts'
import { blank, type Excerpt } from './render-markdown.ts'
import { errorAt, quote } from '../../shared/yaml-file.ts'

type Props = { readonly [name: string]: readonly [schema: v.GenericSchema, example: string] }

const text = v.pipe(v.string(), v.regex(/\S/))
const names = v.optional(v.array(text))
const list = v.optional(v.array(v.looseObject({})))
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
const options = v.pipe(
  v.array(text),
  v.minLength(2),
  v.maxLength(6),
  v.check((all) => new Set(all).size === all.length),
)

const pollProps: Props = {
  question: [v.optional(text), 'question="Which client do you run?"'],
  options: [options, `:options="['Yes', 'No']", with two to six different options in single quotes`],
}

const components: Record<OwnComponent['name'], Props> = {
  Demo: {
    scenario: [text, 'scenario="gossip"'],
    set: [v.optional(v.looseObject({})), ':set="{ fanout: 3 }"'],
    seed: [v.optional(v.union([count, v.pipe(v.string(), v.digits())])), ':seed="7"'],
    actions: [list, `:actions="[{ time: 500, input: { action: 'crash', with: { node: 3 } } }]"`],
    beats: [list, `:beats="[{ caption: 'It reaches {coverage}.' }]"`],
    intro: [v.optional(text), 'intro="One peer publishes."'],
    results: [list, `:results="[{ value: 'coverage' }]"`],
    arrange: [v.optional(v.picklist(['beside', 'below', 'panels'])), 'arrange="beside", "below", or "panels"'],
    chart: [v.optional(text), 'chart="coverage"'],
    view: [v.optional(text), 'view="network"'],
    controls: [v.optional(v.array(v.union([text, v.looseObject({ name: text })]))), `:controls="['fanout']"`],
    headline: [v.optional(text), 'headline="coverage"'],
    costs: [names, `:costs="['messages']"`],
    at: [v.optional(count), ':at="1500"'],
  },
  DrawnNetwork: { link: [text, 'link="peerlab:gossip?…"'] },
  Poll: pollProps,
  Predict: {
    ...pollProps,
    answer: [count, ':answer="0" for the first option'],
    reveal: [v.optional(v.literal('')), 'reveal'],
  },
}

/** Returns the slide's component, its line within the excerpt, and the Markdown without it. */
export function extractComponent({ path, text: source, line }: Excerpt): {
  component?: OwnComponent
  line?: number
  rest: string
} {
  const fail: FailAt = (offset, problem, fix) => errorAt(path, line + lineAt(source, offset) - 1, problem, fix)
  const [tag, second] = findTags(source, Object.keys(components))
  if (tag === undefined) return { rest: source }
  if (second !== undefined)
    throw fail(
      second.start,
      `This slide already has a <${tag.name}>.`,
      `Move the <${second.name}> to a slide of its own.`,
    )

  const name = tag.name as OwnComponent['name']
  const known = Object.keys(components[name])
  const props: Record<string, unknown> = {}
  for (const attribute of tag.attributes) {
    if (!known.includes(attribute.name))
      throw fail(
        attribute.start,
        `In a plan, <${name}> has no prop ${quote(attribute.name)}.${didYouMean(attribute.name, known)}`,
        `Use these: ${known.join(', ')}.`,
      )
    if (attribute.name in props)
      throw fail(attribute.start, `<${name}> has "${attribute.name}" twice.`, 'Remove one of them.')
    props[attribute.name] = attribute.isBound ? readLiteral(attribute, fail) : attribute.text
    assertNoFormula(attribute, fail)
  }
  for (const [prop, [schema, example]] of Object.entries(components[name])) {
    if (v.is(schema, props[prop])) continue
    const written = tag.attributes.find((each) => each.name === prop)
    const problem = written ? `Invalid value ${quote(written.text)} for "${prop}".` : `<${name}> needs "${prop}".`
    throw fail((written ?? tag).start, problem, `Write it as ${example}.`)
  }
  // A module's scenario is checked once `loadPresentation` has loaded it.
  if (name === 'Demo' && findUnloadedScenario(props['scenario'] as string) === undefined)
    assertValidDemo(tag, props, fail)
  if (name === 'DrawnNetwork') assertValidDrawing(tag, props['link'] as string, fail)
  const { answer = 0, options: texts } = props as { answer?: number; options?: readonly string[] }
  if (texts !== undefined && answer >= texts.length)
    throw fail(tag.start, `The answer ${answer} isn't an option.`, `Use a number from 0 to ${texts.length - 1}.`)

  const after = source.slice(tag.end).replace(new RegExp(`^\\s*</${name}>`), blank)
  const rest = source.slice(0, tag.start) + blank(source.slice(tag.start, tag.end)) + after
  return { component: { name, props }, line: lineAt(source, tag.start), rest }
}

type FailAt = (offset: number, problem: string, fix: string) => Error

const valueOffset = ({ name, isBound, start }: Attribute): number => start + Number(isBound) + `${name}="`.length

function assertValidDemo(tag: ComponentTag, props: Record<string, unknown>, fail: FailAt): void {
  const check = (part: Record<string, unknown>, offset: number): void => {
    const problem = findDemoProblem(part) ?? findViewProblem(part)
    if (problem !== undefined)
      throw fail(offset, problem, 'To list the scenarios and their parameters, run: npx peerlab scenarios')
  }
  const written = attributeOf(tag, 'beats')
  if (written !== undefined) {
    // Adding one beat at a time lets the error name the line of the beat that causes it.
    check({ ...props, beats: [{ caption: '', label: 'Valid' }] }, tag.start)
    for (const [index, offset] of itemOffsets(written.text).entries())
      check({ ...props, beats: (props['beats'] as object[]).slice(0, index + 1) }, valueOffset(written) + offset)
  }
  check(props, tag.start)
}

function assertValidDrawing(tag: ComponentTag, link: string, fail: FailAt): void {
  try {
    readDrawnRun(link)
  } catch (error) {
    const fix = 'In the playground, press "Copy for a slide", and paste the whole tag.'
    throw fail(tag.start, `Invalid drawing: ${(error as Error).message}.`, fix)
  }
}

function assertNoFormula(attribute: Attribute, fail: FailAt): void {
  for (const { 0: formula, index } of attribute.text.matchAll(new RegExp(inlineMath, 'g'))) {
    // A match that includes a quote spans two strings, such as the options '5$' and '10$'.
    if (!/['"]/.test(formula))
      throw fail(
        valueOffset(attribute) + index,
        `"${attribute.name}" can't show the formula ${quote(formula)}.`,
        "Write it as plain text, such as n², or move it into the slide's Markdown.",
      )
  }
}

function readLiteral(attribute: Attribute, fail: FailAt): unknown {
  const { name, text: expression, start } = attribute
  const fix =
    "Use only numbers, 'strings', true, false, [lists], and { objects }. Inside a string, write an apostrophe as \\', and use “curly” double quotes."
  try {
    const value = parseLiteral(expression)
    if (isLiteral(value)) return value
  } catch (error) {
    const { message, pos = 0 } = error as SyntaxError & { pos?: number }
    throw fail(
      valueOffset(attribute) + pos,
      `Syntax error in :${name}: ${message.replace(/\.? \(\d+:\d+\)$/, '')}.`,
      fix,
    )
  }
  throw fail(start, `:${name}=${quote(expression)} contains code, which a plan never runs.`, fix)
}
