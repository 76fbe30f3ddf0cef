/** Checks the lecture's script against the clock, the glossary, and the demos. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { builtInPlans } from '../../../cli/present/plan/find-plan.ts'
import { readCourse } from '../../../cli/present/plan/read-course.ts'
import { readPlan } from '../../../cli/present/plan/read-plan.ts'
import { assembleSlides, shownFrontmatter, type ShownSlide } from '../../../course/decks/assemble-slides.ts'
import { slugOf } from '../../../course/decks/slide-ids.ts'
import { resolveBeats } from '../../../recording/beats.ts'
import { extractDemos } from '../../../recording/extract-demos.ts'
import { courseModules } from '../../../slides/modules.ts'
import { listedJobs, type JourneyStage } from '../../../ui/figures/journey/node-journey.ts'
import { measureOf, percent } from '../../support/deck-numbers.ts'
import { countWords } from '../../support/decks.ts'
import { countPresses } from '../../support/presses.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const wordsPerMinute = 130
const voteSeconds = 60
const answerSeconds = 20
/** The time that the audience needs to take in a new picture. */
const secondsPerBeat = 2
const maxTermsPerPart = 15
/** The most that a caption holds, and that a presenter says over a still picture. */
const maxWordsPerBeat = 100
const course = readCourse()
const coreModules = courseModules.slice(0, 8)

const planOf = (planId: string) => readPlan(builtInPlans().find(({ id }) => id === planId)!.path, course)
const readSlides = (planId: string): readonly ShownSlide[] => assembleSlides(course, planOf(planId).workshop)

/** Returns the HTML of the SAY and ASK lines, for each beat. */
const spokenBeats = ({ notesHtml = '' }: ShownSlide): readonly string[] =>
  notesHtml.split('<strong>NEXT').map((beat) => beat.match(/(?<=<strong>(?:SAY|ASK)<\/strong>).*/g)?.join('') ?? '')
const withoutTags = (html: string): string => html.replace(/<[^>]+>/g, '')
const script = (slide: ShownSlide): string => withoutTags(spokenBeats(slide).join(''))
const boldTerms = (slide: ShownSlide): readonly string[] =>
  spokenBeats(slide).flatMap((html) => html.match(/(?<=<strong>)[^<]+/g) ?? [])
const hasTag = ({ source }: ShownSlide, tag: string): boolean => source.markdown!.text.includes(`<${tag} `)

async function readBeats({ source: { markdown } }: ShownSlide) {
  const [demo] = await extractDemos(markdown!.text, markdown!.path)
  return demo?.storyboard ? resolveBeats(demo.storyboard.initial, demo.storyboard.beats) : []
}

/** Assumes that the presenter reads every word aloud, and is silent during demos, votes, and the audience's answers. */
async function minutesNeeded(slide: ShownSlide): Promise<number> {
  const demoSeconds = (await readBeats(slide)).reduce((sum, { seconds }) => sum + seconds, 0)
  const questions = slide.notesHtml?.match(/<strong>ASK/g) ?? []
  const audienceSeconds = hasTag(slide, 'Predict') ? voteSeconds : answerSeconds * questions.length
  const pauseSeconds = secondsPerBeat * spokenBeats(slide).length
  return countWords(script(slide)) / wordsPerMinute + (demoSeconds + audienceSeconds + pauseSeconds) / 60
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
  { planId: 'lecture-20', slotMinutes: 20, votes: 1 },
])('$planId', ({ planId, slotMinutes, votes }) => {
  const slides = readSlides(planId)

  test('has no warnings, and fits its time slot', () => {
    expect(planOf(planId).warnings).toEqual([])
    expect(
      slides.reduce((sum, { minutes }) => sum + minutes, 0),
      `In course/plans/${planId}.yaml, give a slide fewer minutes, or remove one`,
    ).toBeLessThanOrEqual(slotMinutes)
  })

  test(`has something to say on every beat, in at most ${maxWordsPerBeat} words`, () => {
    for (const slide of slides)
      for (const words of spokenBeats(slide).map((html) => countWords(withoutTags(html)))) {
        expect.soft(words, `Add a SAY cue to ${slide.id}`).toBeGreaterThan(0)
        expect.soft(words, `Shorten the script of ${slide.id}`).toBeLessThanOrEqual(maxWordsPerBeat)
      }
  })

  test('never speaks of the clicker, phones, or hands, which a visitor who reads the captions may not have', () => {
    const roomWords = /\b(?:Next \w+s|phones?|QR code|raise your hand)\b/
    expect(slides.filter((slide) => roomWords.test(script(slide))).map(({ id }) => id)).toEqual([])
  })

  test(`defines at most ${maxTermsPerPart} terms in each part`, () => {
    for (const part of Map.groupBy(slides, ({ step }) => step).values())
      expect.soft(new Set(part.flatMap(boldTerms)).size, part[0]!.id).toBeLessThanOrEqual(maxTermsPerPart)
  })

  test('gives each slide enough time for its script, demo, and vote', async () => {
    for (const slide of slides)
      expect
        .soft(await minutesNeeded(slide), `Give ${slide.id} more minutes, or shorten its script`)
        .toBeLessThanOrEqual(slide.minutes)
  })

  test('fills most of its time slot, and leaves time for pauses and questions', async () => {
    const total = (await Promise.all(slides.map(minutesNeeded))).reduce((sum, minutes) => sum + minutes)
    expect(total).toBeGreaterThan(0.75 * slotMinutes)
    expect(total).toBeLessThan(0.9 * slotMinutes)
  })

  test(`answers each of its ${votes} predictions with the demo that follows`, () => {
    const following = slides.filter((_, i) => i > 0 && hasTag(slides[i - 1]!, 'Predict'))
    expect(following.map(({ source }) => 'answers' in source.frontmatter)).toEqual(Array(votes).fill(true))
  })

  test('shows a question in place of the title while an ASK waits for the next press to answer it', () => {
    const endsWithQuestion = (html: string): boolean => html.match(/<strong>(?:SAY|ASK)/g)?.at(-1) === '<strong>ASK'
    const spoilers = slides.filter((slide) => {
      const { asks, clicks = 0 } = slide.source.frontmatter
      const beats = (slide.notesHtml ?? '').split('<strong>NEXT').slice(0, -1)
      // The slide's first click reveals its title, and a demo's beats come before that click.
      const beatsUnderQuestion = asks === undefined ? 0 : beats.length - Number(clicks) + 1
      return beats.slice(beatsUnderQuestion).some(endsWithQuestion)
    })
    expect(spoilers.map(({ id }) => id)).toEqual([])
  })

  test('has one NEXT cue for each press', async () => {
    for (const slide of slides) {
      const { markdown, frontmatter } = slide.source
      const presses = await countPresses(markdown!.text, markdown!.path, frontmatter['clicks'])
      expect.soft(spokenBeats(slide), `Give ${slide.id} ${presses} NEXT cues in the plan`).toHaveLength(presses + 1)
    }
  })

  test('defines each glossary term in bold no later than its first use', () => {
    const story = slides.filter(({ source }) => source.module !== '')
    const texts = story.map((slide) => slugOf(allText(slide)))
    const definitions = story.map((slide) => slugOf(boldTerms(slide).join(' ')))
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
    expect(undefinedTerms, "Make the term bold where the plan's script first uses it").toEqual([])
  })
})

const lecture = readSlides('lecture')
const shortLecture = readSlides('lecture-20')

test.each([
  ['lecture', 'NodeJourney'],
  ['lecture', 'Demo'],
  ['lecture-45', 'NodeJourney'],
  ['lecture-45', 'Demo'],
])('%s shows a %s for every core module, in order', (planId, tag) => {
  const shown = readSlides(planId).filter((slide) => hasTag(slide, tag))
  expect([...new Set(shown.map(({ source }) => source.module))]).toEqual(coreModules.map(({ id }) => id))
})

test('the closing card of lecture-20 lists only the jobs that it taught', () => {
  const stages = shownFrontmatter(shortLecture.at(-1)!, shortLecture)['journeyStages'] as JourneyStage[]
  expect(listedJobs(stages).map(({ id }) => id)).toEqual(['discovery', 'gossip', 'libp2p', 'dos'])
})

test('a plan that names the former part "Connect securely" gets all of the libp2p slides', () => {
  const folder = createTempDir()
  const path = join(folder, 'plan.yaml')
  writeFileSync(path, 'agenda:\n  - plan: lecture\n    only: [Connect securely]\n')
  const libp2pIds = (slides: readonly ShownSlide[]): string[] =>
    slides.filter(({ source }) => source.module === '06-libp2p').map(({ id }) => id)
  expect(libp2pIds(assembleSlides(course, readPlan(path, course).workshop))).toEqual(libp2pIds(lecture))
})

test.each([
  ['server-or-peers', 0, 'found', (share) => `server, ${percent(share)} of searches succeed`],
  ['server-or-peers', 1, 'found', (share) => `and ${percent(share)} of searches still succeed`],
  ['latency-stretch', 0, 'home', (stretch) => `after ${Math.round(11 * stretch)} ms`],
  ['latency-stretch', 1, 'home', (stretch) => `average of ${Math.round(11 * stretch)} ms`],
  ['fanout', 0, 'coverage', (share) => `at ${Math.round(60 * share)} peers`],
  ['fanout', 1, 'coverage', (share) => `reaches ${Math.round(60 * share)} of the 60`],
  ['fanout', 2, 'duplicates', (count) => `with ${count} duplicates`],
  ['fork-choice', 2, 'depth', (count) => ` ${count} blocks are discarded`],
  ['one-copy', 1, 'complete', (count) => `all ${count} have everything`],
  ['lookup', 2, 'hops', (count) => `After ${count} requests`],
  ['head-of-line-blocking', 2, 'tcpStalled', (count) => `all ${count} over TCP`],
  ['head-of-line-blocking', 2, 'quicStalled', (count) => `only ${count} over QUIC`],
  ['per-peer-limit', 2, 'served', (share) => `${share < 0.5 ? 'drops' : 'serves'} most honest`],
  ['per-peer-limit', 3, 'served', (share) => `serves ${percent(share)} of honest`],
])('the script of %s quotes beat %i’s result for "%s"', async (id, beat, metric, phrase) => {
  const slides = [...lecture, ...shortLecture].filter(({ source }) => source.id === id)
  const { spec } = (await readBeats(slides[0]!))[beat]!
  const result = phrase(measureOf(spec, metric))
  for (const slide of slides) expect(withoutTags(spokenBeats(slide)[beat + 1]!)).toContain(result)
})

test('the workshop gives the whole lecture, and then the gossip lab and a slide that runs its code', () => {
  const ids = readSlides('workshop').map(({ id }) => id)
  const story = lecture.slice(0, -1).map(({ id }) => id)
  expect(ids.slice(0, story.length)).toEqual(story)
  expect(ids.slice(-3)).toEqual(['lab/03-gossip', '03-gossip/lab-demo', 'course/end'])
})
