/** The kinds of scene that several labs share. */
import type { Data, RunSpec, Tone } from '@peerlab/engine'
import { act, inject, plural, show, type CallReply } from '@peerlab/engine/judging'
import { defineAsyncComponent, type Component } from 'vue'
import type { PictureCall } from '../../recording/record-picture.ts'
import { exactly } from './goals.ts'
import type { PictureRun, Scene } from './lab-picture.ts'

export type Actions = NonNullable<RunSpec['actions']>

export interface Example {
  readonly label: string
  readonly expected: string
  readonly actual: string
}

export interface ExampleCall {
  readonly label: string
  readonly call: PictureCall
  readonly expected: string
  /** Turns the result into text, which is correct if it equals `expected`. It must accept any value. */
  readonly format?: (value: unknown) => string
}

export interface ExampleOptions {
  /** The heading of the examples' labels. */
  readonly heading: string
  /** Draws the first wrong example, or else the last one. Its props are `run` and the example's `index`. */
  readonly figure?: Component
}

export interface Grid {
  /** Says what the columns are. */
  readonly heading: string
  readonly columns: readonly string[]
  readonly rows: readonly { readonly label: string; readonly cells: readonly (Tone | undefined)[] }[]
  readonly key: { readonly [Each in Tone]?: string }
}

const exampleTable: Component = defineAsyncComponent(() => import('./ExampleTable.vue'))
const markGrid: Component = defineAsyncComponent(() => import('./MarkGrid.vue'))

export const range = (count: number, first = 0): number[] => Array.from({ length: count }, (_, i) => first + i)

export const crash = (time: number, nodes: readonly number[]): Actions =>
  nodes.map((node) => act(time, 'crash', { node }))

export const restart = (time: number, nodes: readonly number[]): Actions =>
  nodes.map((node) => act(time, 'restart', { node }))

export const resultOf = (reply: CallReply | undefined): unknown => (reply?.ok ? reply.value : undefined)

/** Returns caption markup such as "3 of 5", in the tone of a failure unless the two are equal. */
export const outOf = (count: number, total: number, noun = ''): string =>
  `[${`${count} of ${total} ${noun}`.trim()}](${count === total ? 'good' : 'bad'})`

/** Lists what the code did beside what it should do. `describe` receives the score, such as "3 of 5". */
export function examplesScene(
  describe: (score: string) => string,
  examplesOf: (run: PictureRun) => readonly Example[],
  options: ExampleOptions,
): Partial<Scene> {
  return {
    view: exampleTable,
    viewProps: { examplesOf, ...options },
    controls: [],
    columns: [],
    caption(run) {
      const examples = examplesOf(run)
      return describe(outOf(examples.filter(({ expected, actual }) => expected === actual).length, examples.length))
    },
  }
}

/** Like {@link examplesScene}, for a task that asks for a function. */
export function callsScene(
  describe: (score: string) => string,
  examples: readonly ExampleCall[],
  options: ExampleOptions,
): Partial<Scene> {
  const examplesOf = ({ replies }: PictureRun): Example[] =>
    examples.map(({ label, expected, format = show }, i) => {
      const reply = replies[i]!
      return { label, expected, actual: reply.ok ? format(reply.value) : `${reply.error.name}: ${reply.error.message}` }
    })
  return { ...examplesScene(describe, examplesOf, options), builtIn: true, calls: examples.map(({ call }) => call) }
}

export function gridScene(gridOf: (run: PictureRun) => Grid): Partial<Scene> {
  return { view: markGrid, viewProps: { gridOf }, controls: [] }
}

/** Sends a node malformed messages, and counts its reports. */
export function malformedScene(time: number, from: number, to: number, messages: readonly Data[]): Partial<Scene> {
  const malformed = (run: PictureRun): number => run.reports('malformed', to).length
  const sent = plural(messages.length, 'malformed message')
  return {
    actions: messages.map((message, i) => inject(time + i, from, to, message)),
    controls: [],
    values: { malformed },
    goals: { malformed: exactly(messages.length) },
    caption: () => `Node ${to} gets ${sent}, and [reports {malformed}](malformed).`,
    columns: [{ value: 'malformed', label: 'reported as malformed', max: messages.length }],
  }
}
