import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import digests from './released-starters.json' with { type: 'json' }

/** Ignores whitespace, commas, semicolons, and the style of quotes, which an editor may change on save. */
export function starterDigest(text: string): string {
  const normalized = text.replaceAll(/[\s,;]/g, '').replaceAll('"', "'")
  return bytesToHex(sha256(utf8ToBytes(normalized))).slice(0, 16)
}

/** The digests of the starters that releases have shipped under this file name; see tests/released/write-labs.ts. */
export function releasedDigests(file: string): readonly string[] {
  return Object.hasOwn(digests, file) ? digests[file as keyof typeof digests] : []
}

/** Whether a lab file, such as `gossip.ts`, is still the starter of some release. It also works in the browser. */
export function isReleasedStarter(file: string, text: string): boolean {
  return releasedDigests(file).includes(starterDigest(text))
}
