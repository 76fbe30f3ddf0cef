/** A lab's README: the roles of its sections, and the blocks that are generated from tasks.md. */
import type { Manifest } from '../manifest.ts'
import { LabTextError } from './lab-text-error.ts'
import { splitSections } from './sections.ts'
import type { TaskSource } from './task-file.ts'

const roles = ['motivation', 'setup', 'instructions', 'results'] as const

/** Motivation and instructions come before the tasks, and results after them. Setup appears only in the README. */
export type SectionRole = (typeof roles)[number]

export interface ReadmeSection {
  /** Empty for the text under the title. */
  readonly heading: string
  readonly body: string
  readonly role: SectionRole
}

export interface LabSource {
  readonly sections: readonly ReadmeSection[]
  /** One for each of the manifest's tasks, in the same order. */
  readonly tasks: readonly TaskSource[]
}

const roleComment = /^<!--\s*role:\s*(.*?)\s*-->/
const generatedBlock = /^(<!-- generated: (.+?) -->)$(?:(?!<!-- generated)[^])*?^<!-- \/generated -->$/gm

/** Leaves out the title, the generated blocks, and any empty sections. */
export function parseReadme(
  readme: string,
  defaultRole: (heading: string) => SectionRole = () => 'instructions',
): ReadmeSection[] {
  const text = readme.replace(/^\s*# .*/, '').replaceAll(generatedBlock, '')
  const [unclosed] = /^<!-- generated.*/m.exec(text) ?? []
  if (unclosed) throw new LabTextError(`"${unclosed}" needs a line with "<!-- /generated -->" after it`)
  const sections = splitSections(text, 'h2').map(({ heading, body }) => {
    const name = roleComment.exec(body)?.[1] ?? defaultRole(heading)
    const role = roles.find((each) => each === name)
    if (role === undefined) throw new LabTextError(`the role "${name}" must be one of: ${roles.join(', ')}`)
    return { heading, role, body: body.replace(roleComment, '').trim() }
  })
  return sections.filter(({ body }) => body !== '')
}

/**
 * Fills in the README's task lists and points table. They never include hints.
 *
 * @param tasks One for each of the manifest's tasks, in the same order.
 */
export function generateReadme(readme: string, manifest: Manifest, tasks: readonly TaskSource[]): string {
  return readme.replaceAll(generatedBlock, (_block, opening: string, selection: string) => {
    const lines =
      selection === 'points'
        ? pointsTable(manifest, tasks)
        : selection.split(/\s+/).flatMap((name) => selectTasks(name, manifest, tasks).map(listItem))
    return [opening, '', ...lines, '', '<!-- /generated -->'].join('\n')
  })
}

function selectTasks(name: string, manifest: Manifest, tasks: readonly TaskSource[]): TaskSource[] {
  if (name === 'core' || name === 'stretch') return tasks.filter((_, index) => manifest.tasks[index]!.tier === name)
  const task = tasks.find(({ id }) => id === name)
  if (task === undefined) throw new LabTextError(`can't generate "${name}". Use points, core, stretch, or a task's ID`)
  return [task]
}

function listItem({ id, summary, text }: TaskSource): string {
  const label = summary === '' ? `\`${id}\`` : `\`${id}\`: ${summary}`
  return `- **${label}.**\n${text.replaceAll(/^(?=.)/gm, '  ')}`
}

function pointsTable(manifest: Manifest, tasks: readonly TaskSource[]): string[] {
  const rows = manifest.tasks.map(({ id, title, points }, index) => {
    const requirement = (tasks[index]!.requirement || title).replaceAll(/(?<!\\)\|/g, '\\|')
    return `| \`${id}\` | ${manifest.graded ? points : '–'} | ${requirement} |`
  })
  return ['| task | points | requirement |', '|---|---|---|', ...rows]
}
