/** Checks the lecture's script against the clock, the glossary, and the demos. */
import { describe, expect, test } from 'vitest'
import { builtInPlans } from '../../../cli/present/plan/find-plan.ts'
import { readCourse } from '../../../cli/present/plan/read-course.ts'
import { readPlan } from '../../../cli/present/plan/read-plan.ts'
import { assembleSlides, type ShownSlide } from '../../../course/decks/assemble-slides.ts'
import { slugOf } from '../../../course/decks/slide-ids.ts'
import { resolveBeats } from '../../../recording/beats.ts'
import { extractDemos } from '../../../recording/extract-demos.ts'
import { courseModules } from '../../../slides/modules.ts'
import { measureOf, percent } from '../../support/deck-numbers.ts'
import { countWords } from '../../support/decks.ts'

const wordsPerMinute = 130
const voteSeconds = 60
const answerSeconds = 20
const course = readCourse()
const coreModules = courseModules.slice(0, 8)

function readSlides(planId: string): readonly ShownSlide[] {
  const { path } = builtInPlans().find(({ id }) => id === planId)!
  return assembleSlides(course, readPlan(path, course).workshop)
}

const script = ({ notesHtml = '' }: ShownSlide): string =>
  notesHtml.replace(/<strong>(?:SAY|ASK|CLICK|SEE)|<[^>]+>/g, '')
const hasTag = ({ source }: ShownSlide, tag: string): boolean => source.markdown!.text.includes(`<${tag} `)

async function readBeats({ source: { markdown } }: ShownSlide) {
  const [demo] = await extractDemos(markdown!.text, markdown!.path)
  return demo?.storyboard ? resolveBeats(demo.storyboard.initial, demo.storyboard.beats) : []
}

/** Assumes that the presenter reads every word aloud, and is silent during demos, votes, and the audience's answers. */
async function minutesNeeded(slide: ShownSlide): Promise<number> {
  const demoSeconds = (await readBeats(slide)).reduce((sum, { seconds }) => sum + seconds, 0)
  const questions = slide.notesHtml?.match(/<strong>ASK/g) ?? []
  const audienceSeconds = answerSeconds * questions.length + (hasTag(slide, 'Predict') ? voteSeconds : 0)
  return countWords(script(slide)) / wordsPerMinute + (demoSeconds + audienceSeconds) / 60
}

/** Returns a slide's prose and captions, followed by its script. */
function allText(slide: ShownSlide): string {
  const text = slide.source.markdown!.text.replace(/<script[^]*?<\/script>/g, '')
  const captions = text.match(/(?<=caption: '|intro=")[^'"]+/g) ?? []
  return [text.replace(/<(?:"[^"]*"|[^">])*>/g, ' '), ...captions, script(slide)].join(' ')
}

describe.each([
  { planId: 'lecture', slotMinutes: 60, votes: 4 },
  { planId: 'lecture-45', slotMinutes: 45, votes: 2 },
])('$planId', ({ planId, slotMinutes, votes }) => {
  const slides = readSlides(planId)

  test('has a script for every slide', () => {
    expect(slides.filter((slide) => script(slide) === '').map(({ id }) => id)).toEqual([])
  })

  test('gives each slide enough time for its script, demo, and vote', async () => {
    for (const slide of slides) expect.soft(await minutesNeeded(slide), slide.id).toBeLessThanOrEqual(slide.minutes)
  })

  test('fills most of its time slot, and leaves time for pauses and questions', async () => {
    const total = (await Promise.all(slides.map(minutesNeeded))).reduce((sum, minutes) => sum + minutes)
    expect(total).toBeGreaterThan(0.75 * slotMinutes)
    expect(total).toBeLessThan(0.9 * slotMinutes)
  })

  test.each(['NodeJourney', 'Demo'])('shows a %s for every core module, in order', (tag) => {
    const modules = slides.filter((slide) => hasTag(slide, tag)).map(({ source }) => source.module)
    expect([...new Set(modules)]).toEqual(coreModules.map(({ id }) => id))
  })

  test(`answers each of its ${votes} predictions with the demo that follows`, () => {
    const following = slides.filter((_, i) => i > 0 && hasTag(slides[i - 1]!, 'Predict'))
    expect(following.map(({ source }) => 'answers' in source.frontmatter)).toEqual(Array(votes).fill(true))
  })

  test('has one cue for each press of Next in a demo', async () => {
    for (const slide of slides.filter((each) => hasTag(each, 'Demo'))) {
      const presses = (await readBeats(slide)).length + Number(slide.source.frontmatter['clicks'] ?? 0)
      expect.soft(slide.notesHtml!.match(/CLICK/g), slide.id).toHaveLength(presses)
    }
  })

  test('defines each glossary term in bold no later than its first use', () => {
    const story = slides.filter(({ source }) => source.module !== '')
    const texts = story.map((slide) => slugOf(allText(slide)))
    const definitions = story.map(({ notesHtml }) => slugOf(notesHtml!.match(/(?<=<strong>)[^<]+/g)!.join(' ')))
    const terms = coreModules.flatMap(({ glossary }) => glossary.map(({ term }) => term))
    const undefinedTerms = terms.filter((term) => {
      const mention = new RegExp(`(?:^|-)${slugOf(term)}s?(?:-|$)`)
      // An acronym such as TURN is a different word in lowercase.
      const isAcronym = term === term.toUpperCase()
      const firstUse = story.findIndex(
        (slide, i) => mention.test(texts[i]!) && (!isAcronym || allText(slide).includes(term)),
      )
      return firstUse >= 0 && !definitions.slice(0, firstUse + 1).some((text) => mention.test(text))
    })
    expect(undefinedTerms).toEqual([])
  })
})

const lecture = readSlides('lecture')

test.each([
  ['server-or-peers', 0, 'found', (share) => `server. ${percent(share)} of searches succeed`],
  ['server-or-peers', 1, 'found', (share) => `and ${percent(share)} of searches still succeed`],
  ['latency-stretch', 0, 'home', (stretch) => `after ${Math.round(11 * stretch)} ms`],
  ['latency-stretch', 1, 'home', (stretch) => `average of ${Math.round(11 * stretch)} ms`],
  ['fanout', 0, 'coverage', (share) => `at ${Math.round(60 * share)} peers`],
  ['fanout', 1, 'coverage', (share) => `The answer is ${Math.round(60 * share)}.`],
  ['fanout', 2, 'duplicates', (count) => `with ${count} duplicates`],
  ['fork-choice', 2, 'depth', (count) => ` ${count} blocks are discarded`],
  ['one-copy', 1, 'complete', (count) => `all ${count} have everything`],
  ['lookup', 2, 'hops', (count) => `after ${count} hops`],
  ['head-of-line-blocking', 2, 'tcpStalled', (count) => `all ${count} over TCP`],
  ['head-of-line-blocking', 2, 'quicStalled', (count) => `only ${count} over QUIC`],
  ['per-peer-limit', 1, 'served', (share) => `${share < 0.5 ? 'drops' : 'serves'} most honest`],
  ['per-peer-limit', 2, 'served', (share) => `serves ${percent(share)}.`],
])('the script of %s quotes beat %i’s result for "%s"', async (id, beat, metric, phrase) => {
  const slide = lecture.find(({ source }) => source.id === id)!
  const { spec } = (await readBeats(slide))[beat]!
  expect(script(slide)).toContain(phrase(measureOf(spec, metric)))
})

test('the workshop gives the whole lecture, and then the gossip lab and a slide that runs its code', () => {
  const ids = readSlides('workshop').map(({ id }) => id)
  const story = lecture.slice(0, -1).map(({ id }) => id)
  expect(ids.slice(0, story.length)).toEqual(story)
  expect(ids.slice(-3)).toEqual(['lab/03-gossip', '03-gossip/lab-demo', 'course/end'])
})
