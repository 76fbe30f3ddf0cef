/** Arranges a lab's README and tasks.md into what a student reads at each step. All but the hints is Markdown. */
import type { Host } from '@peerlab/engine'
import type { Manifest } from './manifest.ts'
import { selectText, type Environment } from './text/environment.ts'
import type { Hint } from './text/hint.ts'
import { within } from './text/lab-text-error.ts'
import { parseReadmeTasks } from './text/readme-tasks.ts'
import { parseReadme, type ReadmeSection, type SectionRole, type LabSource } from './text/readme.ts'
import { headingAnchor, linkedAnchors } from './text/sections.ts'
import { parseTasks, type TaskSource, hasHintSections } from './text/task-file.ts'

/** The contents of README.md and tasks.md, with LF line endings. */
export interface LabDocuments {
  readonly readme: string
  readonly tasks?: string | undefined
}

export interface LabText {
  /** What to read before the first task: the motivation, the predictions, and the rules for the whole lab. */
  readonly intro: string
  /** One for each of the manifest's tasks, in the same order. */
  readonly tasks: readonly TaskText[]
  /** What to read afterward: experiments, questions, and optional work. It may be empty. */
  readonly outro: string
}

export interface TaskText {
  readonly id: string
  /** What to do. If the author wrote nothing, this is the task's requirement, or else its title. */
  readonly text: string
  /** What the checks measure. It's empty if the author doesn't say, or if it's the text. */
  readonly requirement: string
  /** The sections that the text links to, or the lab's instructions if the task has no text. It may be empty. */
  readonly details: string
  /** The host's members that the text or the answer (or else the hints) mention, such as `host.send`. */
  readonly uses: readonly string[]
  readonly hints: readonly Hint[]
}

type Lab = Pick<Manifest, 'id' | 'tasks'>

/** Throws a `LabTextError` if a document is invalid. */
export function parseLab({ readme, tasks }: LabDocuments, lab: Lab, environment: Environment): LabSource {
  const readmePath = `labs/${lab.id}/README.md`
  if (tasks === undefined || (lab.tasks.some(({ hints }) => hints) && !hasHintSections(tasks)))
    return within(readmePath, () => parseReadmeTasks(selectText(readme, environment), lab.tasks))
  return {
    sections: within(readmePath, () => parseReadme(selectText(readme, environment))),
    tasks: within(`labs/${lab.id}/tasks.md`, () => parseEveryTask(selectText(tasks, environment), lab)),
  }
}

/** The manifest decides which tasks there are. It may be a student's older copy, so only `module check` compares them. */
function parseEveryTask(source: string, lab: Lab): TaskSource[] {
  const tasks = parseTasks(source)
  const empty = { summary: '', text: '', requirement: '', hints: [] }
  return lab.tasks.map(({ id }) => tasks.find((task) => task.id === id) ?? { id, ...empty })
}

/** Throws the same errors as {@link parseLab}. */
export function labText(documents: LabDocuments, lab: Lab, environment: Environment): LabText {
  const { sections, tasks } = parseLab(documents, lab, environment)
  const withRole = (...roles: SectionRole[]): string => join(sections.filter(({ role }) => roles.includes(role)))
  const taskTexts = tasks.map(({ id, text, requirement, hints }, index): TaskText => {
    if (text === '') {
      const fallback = asSentence(requirement || lab.tasks[index]!.title)
      return { id, text: fallback, requirement: '', details: withRole('instructions'), uses: [], hints }
    }
    const anchors = linkedAnchors(text)
    // A hint may name a member only to rule it out.
    const advice = hints.some(({ isAnswer }) => isAnswer) ? hints.filter(({ isAnswer }) => isAnswer) : hints
    return {
      id,
      text: text.replaceAll(sectionLink, '$1'),
      requirement: asSentence(requirement),
      details: join(sections.filter(({ heading }) => anchors.includes(headingAnchor(heading)))),
      uses: hostMembersIn([text, ...advice.map((hint) => hint.text)].join('\n')),
      hints,
    }
  })
  return { intro: withRole('motivation', 'instructions'), tasks: taskTexts, outro: withRole('results') }
}

/** Links to `#check` and `#tab-…` are the browser's controls; see `LabReadme.vue`. */
const sectionLink = /\[([^\]]+)\]\(#(?!check\)|tab-)[^\s)]+\)/g

/** Tells the API from other variables that are called `host`. */
const hostMembers: readonly (keyof Host)[] = [
  'address',
  'now',
  'random',
  'neighbors',
  'storage',
  'send',
  'setTimer',
  'cancelTimer',
  'report',
]
const hostMember = new RegExp(String.raw`\bhost\.(?:${hostMembers.join('|')})\b(?:\.\w+)*`, 'g')

/** Leaves out `host.random` if there's also a `host.random.sample`. */
function hostMembersIn(text: string): string[] {
  const members = [...new Set(text.match(hostMember))]
  return members.filter((member) => !members.some((other) => other.startsWith(`${member}.`)))
}

function join(sections: readonly ReadmeSection[]): string {
  return sections.map(({ heading, body }) => (heading === '' ? body : `## ${heading}\n\n${body}`)).join('\n\n')
}

function asSentence(phrase: string): string {
  return phrase.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase()).replace(/[^.?!]$/, '$&.')
}
