import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { ClassTerms, RememberedOptions } from './marks/class-terms.ts'
import { questionTo } from '../shared/failure.ts'
import { dayMillis, type LateRule } from './roster/moments.ts'
import { ClassState, stateFile } from './history/state.ts'

/** The options of `peerlab class grade`, as they were typed. */
export interface GradingRequest {
  readonly submissions: string
  readonly out?: string
  readonly labs?: string
  readonly key?: string
  readonly roster?: string
  readonly due?: string
  readonly late?: string
  readonly lateMax?: string
  readonly jobs?: string
  readonly shard?: string
  readonly columns?: string
  readonly encoding?: string
  readonly timeZone?: string
  readonly dateOrder?: string
  readonly dryRun?: boolean
  readonly anyway?: boolean
  readonly replaceGrades?: boolean
}

const pathOptions = ['submissions', 'key', 'roster'] as const
const otherOptions = ['labs', 'columns', 'encoding', 'dateOrder', 'timeZone', 'due', 'late', 'lateMax'] as const
/** What belongs to another option, and goes with it. */
const partsOf = { roster: ['columns', 'encoding', 'dateOrder'], late: ['lateMax'] } as const
/** Left out by mistake, each of these changes everybody's marks. */
const important = ['due', 'late', 'roster', 'key'] as const

/** The options that decide marks, for the next time. */
export function rememberedOf(request: GradingRequest): RememberedOptions {
  const paths = pathOptions.map((name) => [name, request[name]] as const)
  const all = [
    ...paths.map(([name, path]) => [name, path === undefined ? undefined : resolve(path)] as const),
    ...otherOptions.map((name) => [name, request[name]] as const),
  ]
  return Object.fromEntries(all.filter(([, value]) => value !== undefined)) as unknown as RememberedOptions
}

/**
 * The request, with the options of the last run in the same folder for those that are left out: a command that is repeated
 * gives the same marks. `none` ends one. A different download may be for a different assignment, so there we first ask the
 * instructor to confirm the options that affect every grade.
 */
export function withRemembered(typed: GradingRequest): {
  readonly request: GradingRequest
  /** What was taken over, as sentences. */
  readonly remarks: readonly string[]
} {
  const before = lastOptions(typed.out)
  const isEnded = ([, value]: readonly [string, unknown]): boolean => value === 'none'
  const said = Object.fromEntries(Object.entries(typed).filter((each) => !isEnded(each))) as unknown as GradingRequest
  if (before === undefined) return { request: said, remarks: [] }
  const { submissions } = before
  const isSame = submissions === undefined || submissions === resolve(typed.submissions)
  const left = important.filter((name) => typed[name] === undefined && before[name] !== undefined)
  const lost = isSame ? left.filter((name) => before[name] === '') : left
  if (lost.length > 0 && typed.anyway !== true) {
    const values = lost.map((name) => `--${name} ${before[name] || 'FILE'}`)
    throw questionTo(
      `The last run in ${typed.out} had ${values.join(' ')}, ${isSame ? 'which is left out now' : 'and these are other submissions'}.`,
      `Say ${lost.length === 1 ? 'it' : 'them'} again, or: ${lost.map((name) => `--${name} none`).join(' ')}`,
    )
  }
  const kept = { ...before }
  if (typed.due === 'none') delete kept.late // which needs it
  for (const [whole, parts] of Object.entries(partsOf) as [
    keyof typeof partsOf,
    readonly (keyof RememberedOptions)[],
  ][]) {
    const own = typed[whole]
    const isOther =
      kept[whole] === undefined || (own !== undefined && (whole === 'roster' ? resolve(own) : own) !== before[whole])
    if (isOther) for (const part of parts) delete kept[part]
  }
  const taken = Object.entries(kept).filter(
    ([name, value]) => value !== '' && name !== 'submissions' && typed[name as keyof GradingRequest] === undefined,
  )
  const names = taken.map(
    ([name, value]) => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)} ${value}`,
  )
  return {
    request: { ...said, ...Object.fromEntries(taken) },
    remarks: taken.length === 0 ? [] : [`As in the last run: ${names.join(' ')}. "none" ends one of them: --due none.`],
  }
}

type LastOptions = { -readonly [name in keyof RememberedOptions]?: RememberedOptions[name] }

/** An empty text is an option that is known to have been there, but not its value. */
function lastOptions(out: string | undefined): LastOptions | undefined {
  const path = join(resolve(out ?? ''), stateFile)
  if (out === undefined || out === '' || !existsSync(path)) return undefined
  const state = ClassState.open(path)
  try {
    const { terms } = state
    return terms === undefined ? undefined : (terms.asked ?? olderOptions(terms))
  } finally {
    state.close()
  }
}

/** The first release kept what it had read, and not the options. */
function olderOptions({ due, late, roster, judgedBy }: ClassTerms): LastOptions {
  return {
    ...(due === null ? {} : { due: new Date(due).toISOString() }),
    ...(late === null ? {} : ruleInWords(late)),
    ...(roster === null ? {} : { roster: '' }),
    ...(judgedBy.key === null ? {} : { key: '' }),
  }
}

function ruleInWords({ share, unit, most }: LateRule): Pick<RememberedOptions, 'late' | 'lateMax'> {
  const percent = (part: number): string => `${Number((part * 100).toFixed(6))}%`
  return { late: `${percent(share)}/${unit === dayMillis ? 'day' : 'hour'}`, lateMax: percent(most) }
}
