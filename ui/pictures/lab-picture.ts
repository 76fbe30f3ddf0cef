/** A lab's picture is its module's main view, drawn from a run of the student's code. */
import { findScenario, type RunSpec, type Tone } from '@peerlab/engine'
import type { CallReply } from '@peerlab/engine/judging'
import type { Component } from 'vue'
import type { Manifest } from '../../course/labs/manifest.ts'
import type { ResultColumn } from '../../recording/beats.ts'
import type { PictureCall, PictureData, PictureRequest } from '../../recording/record-picture.ts'
import { Recording } from '../../recording/recording.ts'
import type { PacketEntry, ReportEntry } from '../../recording/transcript.ts'
import { readValue, renderCaption, type Reading } from '../demo/beats/beat-text.ts'
import { BeatRun } from '../player/beat-runs.ts'
import { strings } from './strings.ts'

/** A fixed run, and how to draw and describe it. */
export interface Scene {
  /** Defaults to the lab's scenario. */
  readonly scenario?: string
  readonly seed: number
  readonly parameters?: RunSpec['parameters']
  readonly actions?: RunSpec['actions']
  /** The simulated time that the picture shows, in ms. Defaults to the end of the run. */
  readonly until?: number
  /** A run with more events counts as endless. Defaults to 100,000. */
  readonly maxEvents?: number
  /** Calls to the student's functions, whose results become the run's `replies`. */
  readonly calls?: readonly PictureCall[]
  /** The scenario parameter that receives the result of the first call. */
  readonly chosenParameter?: string
  /** Runs the built-in protocol, for a scene in which only `calls` use the student's code. */
  readonly builtIn?: boolean
  /** The ID of one of the scenario's views, or a component with a `run` prop. Defaults to the first view. */
  readonly view?: string | Component
  readonly viewProps?: object
  /** The height in pixels that the view needs below a task, which scrolls if both don't fit. Defaults to 260. */
  readonly minHeight?: number
  /** Summarizes the parameters, such as `Fanout 3, no loss`. */
  readonly settings?: string
  /** The parameters that the student can vary. */
  readonly controls?: readonly string[]
  /**
   * One sentence that's true of the run, whatever the code did. It has the same markup as a beat's caption, and the
   * name of a goal can replace a tone, as in `[{stale} stale connections](stale)`.
   */
  readonly caption: (run: PictureRun) => string
  /** The headline of the lab's results. */
  readonly title?: (run: PictureRun) => string
  /** The numbers to compare between runs: up to two for a task, and three for the results. */
  readonly columns: readonly PictureColumn[]
  /** Derived values, which columns and captions can name. */
  readonly values?: { readonly [name: string]: (run: PictureRun) => number | string }
  /** By the name of a value or metric. A value is blue if it meets its goal and orange if not, whatever its column's tone. */
  readonly goals?: { readonly [name: string]: Goal }
}

/** Returns whether correct code can produce a value, which is NaN if it's missing. */
export type Goal = (value: number, run: PictureRun) => boolean

export interface PictureColumn extends ResultColumn {
  /** The conditions of the measurement, such as `with 10% loss`. Only the results show it. */
  readonly note?: string
}

/** A default scene, and what each task and the results change about it. `parameters` and `goals` are merged. */
export interface LabPicture extends Scene {
  /** Runs the built-in protocol. It must not answer the lab's predictions. */
  readonly intro?: Partial<Scene>
  readonly tasks?: { readonly [task: string]: Partial<Scene> }
  readonly results?: Partial<Scene>
}

/** Maps lab IDs to their pictures. A module exports it as `pictures` from `lab/pictures.ts`. */
export interface LabPictures {
  readonly [lab: string]: LabPicture
}

export type PicturedLab = Pick<Manifest, 'id' | 'scenario' | 'choosesRuns'>

/** A scene's run, at the time that the picture shows. */
export class PictureRun extends BeatRun {
  readonly scene: Scene
  /** The results of the scene's `calls`. */
  readonly replies: readonly CallReply[]
  readonly #transcript: PictureData['transcript']

  constructor(scene: Scene, spec: RunSpec, { recording, replies, transcript }: PictureData) {
    super(spec, new Recording(recording), scene.until ?? Infinity)
    this.scene = scene
    this.replies = replies
    this.#transcript = transcript
  }

  /** Returns the packets of one type that were sent so far, including the lost and the injected ones. */
  packets(type: string, from?: number): PacketEntry[] {
    return this.#transcript.packets.filter(
      (each) => each.time <= this.time && each.message.type === type && (from ?? each.from) === each.from,
    )
  }

  reports(event: string, node?: number): ReportEntry[] {
    return this.#transcript.reports.filter(
      (each) => each.time <= this.time && each.event === event && (node ?? each.node) === each.node,
    )
  }

  read(column: ResultColumn): Reading {
    const derive = this.scene.values?.[column.value]
    return readValue(column, [this], derive && { [column.value]: () => derive(this) })
  }

  /** Returns the tone that says whether a value meets its goal, or undefined if it has none. */
  goalTone(value: string): Tone | undefined {
    const goal = this.scene.goals?.[value]
    return goal && (goal(this.read({ value }).number, this) ? 'good' : 'bad')
  }

  caption(): ReturnType<typeof renderCaption> {
    const { scene } = this
    const markup = scene.caption(this).replaceAll(/(?<=\]\()\w+(?=\))/g, (name) => this.goalTone(name) ?? name)
    return renderCaption(
      markup,
      (name) => this.read(scene.columns.find(({ value }) => value === name) ?? { value: name }).text,
    )
  }
}

export function sceneWith(base: Scene, changes: Partial<Scene> = {}): Scene {
  return {
    ...base,
    ...changes,
    parameters: { ...base.parameters, ...changes.parameters },
    goals: { ...base.goals, ...changes.goals },
  }
}

export function requestFor(lab: PicturedLab, scene: Scene): PictureRequest {
  const { scenario = lab.scenario, seed, actions, builtIn, calls = [], maxEvents = 100_000 } = scene
  // Lab code has default parameters of its own, which a fair comparison with the built-in protocol has to keep.
  const parameters = { ...findScenario(scenario).substituteParameters, ...scene.parameters }
  const spec = { scenario, seed, parameters, ...(actions && { actions }), ...(!builtIn && { lab: lab.id }) }
  return { spec, calls, maxEvents, chosenParameter: scene.chosenParameter }
}

/** For a lab that declares no picture, shows its scenario's first view and first metrics. */
export function defaultPicture(lab: PicturedLab): LabPicture {
  const { measures, presentation } = findScenario(lab.scenario)
  const columns = measures.map(({ name }) => ({ value: name }))
  return {
    seed: 1,
    builtIn: lab.choosesRuns === true,
    controls: presentation.controls,
    caption: ({ recording: { data } }) => strings.traffic(data.packets.sent.length),
    columns: columns.slice(0, 2),
    results: { columns: columns.slice(0, 3) },
  }
}
