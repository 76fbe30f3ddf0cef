import type { Data } from '../core/data.ts'
import { describe } from '../core/errors.ts'
import { hexToBytes } from '../crypto/hash.ts'
import type { Recorded } from '../core/session.ts'
import { engineVersion } from '../core/version.ts'
import { idToHex } from '../protocols/contact.ts'
import type { ActionInput } from './define-scenario.ts'
import { formatParameter, parseParameter, UnknownParameter } from './parameters.ts'
import { findScenario } from './registry.ts'
import type { RunSpec } from './run.ts'

const scheme = 'peerlab:'

/** What stands before the scenario: the scheme, or the address of a playground. An older one has the scheme behind a #. */
const beginning = /^(?:peerlab:|https?:\/\/.*?\/playground(?:\/|#peerlab:))/i

/** Query parameters that social networks, ad platforms, and newsletters append to links. */
const trackingParameters =
  /(?<=[?&;])(?:(?:utm|mc|mtm|pk|hsa)_\w+|(?:fb|g|d|ms|tw|tt|y)clid|[gw]braid|igsh(?:id)?|li_fat_id|mkt_tok|_hs\w+|_g[al]|ref_src)=[^&;#]*[&;]?/g

/** These are appended too, but a scenario's own parameter could have the same name. */
const ambiguousTrackingNames = ['ref', 'si', 'trk']

/** What a link may say beside the run itself, so that whoever opens it sees the same, or is told that it differs. */
export interface LinkNotes {
  /** Where the playhead stood, in ms. */
  readonly playhead?: number | undefined
  /** The fingerprint that the finished run had. */
  readonly fingerprint?: string | undefined
  /** Of the engine that made that run. Default: this one. */
  readonly version?: string | undefined
  /** Of the lab file that ran: the beginning of its SHA-256. */
  readonly code?: string | undefined
}

/** A link, read. */
export interface RunLink extends LinkNotes {
  readonly spec: RunSpec
}

/**
 * A run as a link that people can read and paste:
 * `peerlab:gossip?seed=7;size=12;do=crash@250+31~{"node":3};lab=03-gossip` is the scenario gossip with 12 nodes, in
 * which node 3 was crashed at 250 ms, after event 31 (without `+31`: after all events up to 250 ms).
 * In double quotes every shell leaves it as it is: cmd.exe, and what starts programs there, would cut it at a `&`.
 *
 * @param playground the address of one, such as `https://example.org/#/playground`: the link is then a web address,
 *   `https://example.org/#/playground/gossip?seed=7;size=12`
 */
export function toLink(spec: RunSpec, notes: LinkNotes = {}, playground?: string): string {
  const { playhead, fingerprint, version = engineVersion, code } = notes
  const { scenario, seed, parameters = {}, actions = [], lab } = spec
  const definitions = findScenario(scenario).parameters
  const fields: [string, string][] = [['seed', String(seed)]]
  if (lab !== undefined) fields.push(['lab', lab])
  // Before what they say something of: a link that was cut off at its end is then known to be another run.
  if (playhead !== undefined) fields.push(['at', String(playhead)])
  if (fingerprint !== undefined) fields.push(['fingerprint', fingerprint], ['version', version])
  if (code !== undefined) fields.push(['code', code])
  for (const [name, value] of Object.entries(parameters)) {
    if (!Object.hasOwn(definitions, name)) throw new UnknownParameter(name, Object.keys(definitions), scenario)
    fields.push([name, formatParameter(definitions[name]!, value)])
  }
  for (const { time, after, input } of actions) {
    const place = after === undefined ? `${time}` : `${time}+${after}`
    fields.push(['do', `${input.action}@${place}~${JSON.stringify(input.with, replaceBytes)}`])
  }
  const before = playground === undefined ? scheme : `${playground}/`
  return `${before}${scenario}?${fields.map(([name, value]) => `${name}=${encode(value)}`).join(';')}`
}

/** Whether a text is meant as a link, be it a broken one: it begins with `peerlab:`, or is a web address. */
export function isLink(text: string): boolean {
  return /^(?:peerlab|https?):/i.test(mend(text))
}

/** The run of a link. Throws like {@link readLink}. */
export function fromLink(link: string): RunSpec {
  return readLink(link).spec
}

/**
 * Reads a link of either form, also as mail and chat programs leave it. Older ones have `&` between their parts. Throws with
 * what is wrong: a link can come from anywhere.
 */
export function readLink(link: string): RunLink {
  const whole = mend(link)
  if (!beginning.test(whole)) {
    const wanted = `such links start with ${scheme}, or are web addresses with /playground/`
    throw new RangeError(`${describe(link)} is not a link to a run; ${wanted}`)
  }
  const [id = '', query = ''] = whole.replace(beginning, '').split(/\/?\?(.*)/s)
  const definitions = findScenario(id).parameters
  const parameters: Record<string, unknown> = {}
  const actions: Recorded<ActionInput>[] = []
  let seed: number | undefined
  let lab: string | undefined
  const notes: { playhead?: number; fingerprint?: string; version?: string; code?: string } = {}
  for (const field of query.split(/[;&]/).filter((part) => part !== '')) {
    const [name = '', raw = ''] = field.split(/=(.*)/s)
    const value = decode(name, raw)
    if (name === 'seed') seed = value === '' ? NaN : Number(value)
    else if (name === 'lab') lab = value
    else if (name === 'at') notes.playhead = parseTime(value)
    else if (name === 'fingerprint' || name === 'version' || name === 'code') notes[name] = value
    else if (name === 'do') actions.push(parseAction(value))
    else if (Object.hasOwn(definitions, name)) parameters[name] = parseParameter(name, definitions[name]!, value)
    else if (!ambiguousTrackingNames.includes(name)) throw new UnknownParameter(name, Object.keys(definitions), id)
  }
  if (seed === undefined || !Number.isSafeInteger(seed) || seed < 0) {
    throw new RangeError(`the link's seed is ${describe(seed)}; it must be a whole number from 0`)
  }
  return { spec: { scenario: id, seed, parameters, actions, ...(lab === undefined ? {} : { lab }) }, ...notes }
}

/** Undoes what programs do to a link on its way: lines that are broken, signs around it, escapes for what needs none. */
function mend(link: string): string {
  const whole = link
    .replace(/\s*[\r\n][\s>]*/g, '')
    .replace(/^[\s<("'\u2018-\u201E]+|[\s.,;!?*)>"'\u2018-\u201E]+$/g, '')
    .replace(/&amp;/g, '&')
    // Some trackers start a second query instead of extending the first.
    .replace(/(=[^?#/]*)\?(?=\w+=)/, '$1&')
    .replace(trackingParameters, '')
    .replace(/&$/, '')
  // A seed has no escape: where nothing else stands between the parts, these are what is escaped.
  return /[;&]/.test(whole) ? whole : whole.replace(/%[0-7][\dA-F]/gi, decodeURIComponent)
}

function parseAction(text: string): Recorded<ActionInput> {
  const [, action, time, after, values] = /^([a-z-]+)@([\d.]+)(?:\+(\d+))?~(.*)$/s.exec(text) ?? []
  if (action === undefined) throw new RangeError(`the link has do=${describe(text)}; it must be action@time~{…}`)
  return {
    time: parseTime(time ?? ''),
    ...(after === undefined ? {} : { after: Number(after) }),
    input: { action, with: parseObject(values ?? '') },
  }
}

function parseTime(text: string): number {
  const time = text === '' ? NaN : Number(text)
  if (time >= 0 && Number.isFinite(time)) return time
  throw new RangeError(`the link has the time ${describe(text)}; it must be a number of milliseconds from 0`)
}

function parseObject(text: string): { readonly [name: string]: Data } {
  try {
    const value: unknown = JSON.parse(text, reviveBytes)
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as { [name: string]: Data }
  } catch {
    // Falls through to the same message: the reader need not know how it is broken.
  }
  throw new RangeError(`the link has an action with ${describe(text)}; it must be JSON in braces`)
}

/** JSON has no bytes: `{"$hex":"01ff"}` stands for two. */
function replaceBytes(_name: string, value: unknown): unknown {
  return value instanceof Uint8Array ? { $hex: idToHex(value) } : value
}

function reviveBytes(_name: string, value: unknown): unknown {
  const { $hex } = (value ?? {}) as { readonly $hex?: unknown }
  if (typeof $hex !== 'string' || $hex.length % 2 !== 0 || /[^\da-f]/.test($hex)) return value
  return hexToBytes($hex)
}

/** Leaves readable what neither a URL nor a shell takes for something else, in double quotes, nor a reader for its end. */
function encode(value: string): string {
  const percent = (character: string): string => `%${character.charCodeAt(0).toString(16).toUpperCase()}`
  return encodeURIComponent(value)
    .replace(/%(?:40|2C|3A)/g, decodeURIComponent)
    .replace(/[!'()*]|[.,]$/g, percent)
}

function decode(name: string, raw: string): string {
  try {
    return decodeURIComponent(raw)
  } catch {
    throw new RangeError(`the link's ${name} is ${describe(raw)}, with a broken % escape; copy the whole link again`)
  }
}
