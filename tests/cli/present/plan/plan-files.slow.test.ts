import { readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { builtInPlans, findPlan } from '../../../../cli/present/plan/find-plan.ts'
import { newPlan } from '../../../../cli/present/plan/new-plan.ts'
import { resolvePresentation } from '../../../../cli/present/plan/presentation.ts'
import { readCourse } from '../../../../cli/present/plan/read-course.ts'
import { readPlan } from '../../../../cli/present/plan/read-plan.ts'
import { showPlan } from '../../../../cli/present/plan/show-plan.ts'
import type { Context } from '../../../../cli/shared/context.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { assembleSlides } from '../../../../course/decks/assemble-slides.ts'
import { readModules } from '../../../support/decks.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const course = readCourse()

type Files = { readonly [name: string]: string | Uint8Array }

function writePlan(plan: string | Uint8Array, files: Files = {}): string {
  const dir = createTempDir()
  for (const [name, content] of Object.entries({ 'plan.yaml': plan, ...files })) writeFileSync(join(dir, name), content)
  return join(dir, 'plan.yaml')
}

const workshopOf = (plan: string | Uint8Array, files?: Files) => readPlan(writePlan(plan, files), course).workshop
const slidesOf = (agenda: string, files?: Files) => assembleSlides(course, workshopOf(`agenda:\n${agenda}`, files))
const idsOf = (agenda: string, files?: Files): string[] => slidesOf(agenda, files).map(({ id }) => id)

function recordOutput(): { readonly context: Context; readonly lines: string[] } {
  const lines: string[] = []
  const stream = { line: (line: string) => lines.push(line), bold: (text: string) => text }
  return { context: { out: stream, err: stream } as unknown as Context, lines }
}

test("the CLI finds the same slides as Slidev's parser", async () => {
  const expected = (await readModules()).flatMap(({ slides }) => slides.map(({ frontmatter }) => frontmatter))
  expect(course.filter(({ module }) => module !== '').map(({ frontmatter }) => frontmatter)).toEqual(expected)
})

test('a slide that a deck hides is left out of the course', () => {
  const path = writePlan('# One\n\n---\nhide: true\n---\n\n# Two\n\n---\n\n# Three\n\n```\n---\n```\n')
  expect(readCourse(path).map(({ id }) => id)).toEqual(['one', 'three'])
})

describe('the order of slides', () => {
  test("the server's failure follows the cover even if module 1 comes later, and lab setup waits for the first lab", () => {
    expect(
      idsOf('- module: gossip\n  only: [hook, ttl]\n- lab: 03-gossip\n- module: 1\n  only: hook, goals\n- break: 5'),
    ).toEqual([
      ...[
        'course/cover',
        '01-centralized-vs-decentralized/hook',
        'course/agenda',
        '03-gossip/cover',
        '03-gossip/hook',
        '03-gossip/ttl',
      ],
      ...[
        'course/setup',
        'lab/03-gossip',
        '01-centralized-vs-decentralized/cover',
        '01-centralized-vs-decentralized/goals',
      ],
      ...['break/after-01-centralized-vs-decentralized', 'course/end'],
    ])
  })

  test('a break can split a module without losing or repeating a slide', () => {
    const ids = idsOf('- module: 3\n  only: [Opening, Push]\n- break: 5\n- module: 3\n  skip: [Opening, Push]')
    expect(ids.filter((id) => !id.startsWith('break/'))).toEqual(idsOf('- module: 3'))
  })
})

describe('links', () => {
  const read = (links: string, files: Files = {}) =>
    readPlan(
      writePlan('agenda:\n- slides: a.md\n- module: 3\n  only: fanout', { 'a.md': `# Café\n${links}`, ...files }),
      course,
    )

  test('a linked file is published with the slides', () => {
    const { workshop, files, warnings } = read('[Handout](<my handout.pdf#page=2>)', { 'my handout.pdf': '%PDF' })
    const [[name, file]] = files.published
    expect(file).toEqual({ type: 'application/pdf', bytes: Buffer.from('%PDF') })
    expect(workshop.agenda[0].slides[0].html).toContain(`href="plan-files/${name}#page=2" target="_blank"`)
    expect(warnings).toEqual([])
  })

  test("a file outside the plan's directory isn't published, because plans get shared", () => {
    const other = basename(dirname(writePlan('', { 'grades.csv': 'Ann,100' })))
    const { files, warnings } = read(`[Grades](<../${other}/grades.csv>)`)
    expect(files.published.size).toBe(0)
    expect(warnings).toEqual([expect.stringMatching(/a\.md:2: The link to .* won't open/)])
  })
})

describe('plan files', () => {
  const plan = 'title: Réseaux 1.10\nname: No\nstarts: 6:30 pm\nagenda:\n  - break: 7,5 min\n  - slides: a.md\n'
  const slides = '# Café\n---\nminutes: 2\n---\n# Two\n<!--\n    Notes\n-->\n'

  test.each<[string, (text: string) => string | Uint8Array]>([
    ['UTF-8', (text) => text],
    ['UTF-8 with a BOM and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
    ['UTF-16', (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['Windows-1252 with CR', (text) => Buffer.from(text.replaceAll('\n', '\r'), 'latin1')],
    ['text indented with no-break spaces', (text) => text.replaceAll('  ', '\u00A0\u00A0')],
  ])('are read correctly when saved as %s', (_, save) => {
    expect(workshopOf(save(plan), { 'a.md': save(slides) })).toMatchObject({
      ...{ title: 'Réseaux 1.10', name: 'No', starts: 18.5 * 60 },
      agenda: [
        { breakMinutes: 7.5 },
        {
          slides: [
            { id: 'a/café', minutes: 1 },
            { id: 'a/two', minutes: 2, notesHtml: '<p>Notes</p>\n' },
          ],
        },
      ],
    })
  })

  test('titles and slides stay text in the page, and only the presenter gets the notes', () => {
    const files = { 'a.md': '# A\n\nUse <script>alert(1)</script>\n\n<!-- The secret -->' }
    const { page } = resolvePresentation(undefined, writePlan('title: </script><b>$&\nagenda:\n- slides: a.md', files))
    expect(page.head(true)).toContain('The secret')
    const [, json = ''] = /^<script [^>]*>([^<]*)<\/script>$/.exec(page.head(false)) ?? []
    expect(JSON.parse(json)).toMatchObject({
      title: '</script><b>$&',
      agenda: [{ slides: [{ html: expect.stringContaining('&lt;script&gt;') as unknown, notesHtml: '' }] }],
    })
  })

  test("the manual's example fits its time slot", async () => {
    const manual = readFileSync(join(projectRoot, 'docs', 'workshop-plans.md'), 'utf8').split('## Write a plan')[1]!
    const [yaml, markdown] = ['yaml', 'md'].map((language) => manual.split(`\`\`\`${language}\n`)[1]!.split('```')[0]!)
    const { context, lines } = recordOutput()
    await showPlan(context, writePlan(yaml!, { 'welcome.md': markdown!, 'logo.svg': '<svg/>', 'network.png': 'png' }))
    expect(lines.join('\n')).toMatch(/18:30 +\d+ +1-3 +Opening/)
    expect(lines.at(-1)).toMatch(/^\d+ slides, \d+ minutes$/)
  })
})

describe('plan new', () => {
  test('writes a file that presents the same workshop as the built-in plan', () => {
    const path = `${writePlan('')}.new.yaml`
    newPlan(recordOutput().context, path, 'two-day')
    expect(readPlan(path, course).workshop).toEqual(readPlan(findPlan('two-day').path, course).workshop)
  })

  test('never overwrites a file', () => {
    const path = writePlan('mine')
    expect(() => newPlan(recordOutput().context, path, builtInPlans()[0]!.id)).toThrow('already exists')
    expect(readFileSync(path, 'utf8')).toBe('mine')
  })
})
