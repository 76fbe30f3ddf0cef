import { normalizeHeader } from './column-names.ts'

/**
 * Thai and Persian are missing on purpose: platforms write their dates in other calendars, so it's safer to reject
 * them than to take the year at face value.
 */
const languages = (
  'en en-GB af ar bg ca cs da de el es et eu fi fr ga gl he hi hr hu id is it ja ko lt lv ms nb nl pl pt pt-PT ' +
  'ro ru sk sl sr sr-Latn sv tr uk ur vi zh zh-TW'
).split(' ')

/** Maps a normalized word to its meanings. Languages can disagree: "listopada" is October in Croatian and November in Polish. */
type Dictionary = Map<string, Set<number>>

interface Vocabulary {
  readonly months: Dictionary
  readonly weekdays: Dictionary
  readonly dayPeriods: Dictionary
}

/** The months (1 to 12) that a name or an abbreviation can stand for. */
export function monthsNamed(word: string): number[] {
  const { months } = vocabulary()
  const key = keyOf(word)
  const meanings =
    months.get(key) ?? [...months].flatMap(([name, numbers]) => (name.startsWith(key) ? [...numbers] : []))
  return [...new Set(meanings)]
}

/** The days of the week (0 for Sunday to 6) that a name can stand for. */
export function weekdaysNamed(word: string): number[] {
  return [...(vocabulary().weekdays.get(keyOf(word)) ?? [])]
}

/** Converts a day period to its starting hour: 0 for "AM" or "午前", 12 for "p. m.", and undefined for any other text. */
export function dayPeriodNamed(text: string): number | undefined {
  const [start, ...others] = vocabulary().dayPeriods.get(keyOf(text)) ?? []
  return others.length === 0 ? start : undefined
}

function keyOf(text: string): string {
  return normalizeHeader(text).replaceAll(' ', '')
}

let cached: Vocabulary | undefined

/** Built on first use, because loading this many locales takes a noticeable time and ISO dates don't need them. */
function vocabulary(): Vocabulary {
  if (cached !== undefined) return cached
  const [months, weekdays, dayPeriods] = [new Map(), new Map(), new Map()] as [Dictionary, Dictionary, Dictionary]
  const add = (dictionary: Dictionary, word: string, meaning: number): void => {
    const key = keyOf(word)
    if (/\p{L}/u.test(key)) dictionary.getOrInsert(key, new Set()).add(meaning)
  }
  for (const language of languages) {
    const format = (options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat =>
      new Intl.DateTimeFormat(language, { ...options, calendar: 'gregory', timeZone: 'UTC' })
    // Many languages inflect the month name after a day number, so we collect both the inflected and the standalone
    // form.
    const dates = [
      { day: 'numeric', month: 'long', weekday: 'long' },
      { day: 'numeric', month: 'short' },
      { month: 'long' },
    ] as const
    for (const date of dates.map(format)) {
      for (let month = 1; month <= 12; month++) {
        // The first days of the twelve months cover all seven weekdays.
        const day = new Date(Date.UTC(2026, month - 1, 1))
        for (const { type, value } of date.formatToParts(day)) {
          if (type === 'month') add(months, value, month)
          if (type === 'weekday') add(weekdays, value, day.getUTCDay())
        }
      }
    }
    const clock = format({ hour: 'numeric', hourCycle: 'h12' })
    for (const start of [0, 12]) {
      const parts = clock.formatToParts(Date.UTC(2026, 0, 1, start + 3))
      add(dayPeriods, parts.find(({ type }) => type === 'dayPeriod')?.value ?? '', start)
    }
  }
  // Moodle's language packs and older Google locales use these spellings, but `Intl` doesn't.
  for (const word of ['Öğleden önce', 'vormittags', 'vorm']) add(dayPeriods, word, 0)
  for (const word of ['Öğleden sonra', 'nachmittags', 'nachm']) add(dayPeriods, word, 12)
  // ICU 78.2 returns "AM" and "PM" for Korean.
  add(dayPeriods, '오전', 0)
  add(dayPeriods, '오후', 12)
  cached = { months, weekdays, dayPeriods }
  return cached
}
