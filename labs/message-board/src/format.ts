import type { Post } from './protocol.ts'

/** These characters can move the cursor, start a fake line, or reverse the text. */
const unsafeCharacters = /[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu
const shortIdLength = 8
const listenError = 'UnsupportedListenAddressesError'

/** Spells out control characters, as in `\u001b`, so that a peer's text can't control the terminal. */
export function plainText(text: string): string {
  return text.replace(unsafeCharacters, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** Every Ed25519 peer ID starts with 12D3KooW, so we show the end. */
export function shortId(peerId: string): string {
  return peerId.slice(-shortIdLength)
}

export function formatPost({ author, time, text }: Post, ownId: string): string {
  const date = new Date(time)
  const day = date.toDateString() === new Date().toDateString() ? '' : `${date.toDateString()} `
  const clock = date.toTimeString().slice(0, 'hh:mm'.length)
  return `${day}${clock} ${author === ownId ? 'you'.padEnd(shortIdLength) : shortId(author)}  ${plainText(text)}`
}

/** An error's message can quote what a peer sent. */
export function formatError(error: unknown): string {
  if (!(error instanceof Error)) return plainText(String(error))
  // When libp2p can't listen, it surrounds the reason with a stack trace, and with advice that doesn't apply here.
  const reason = error.name === listenError ? /^ +(\/.*)/m.exec(error.message)?.[1] : undefined
  return plainText(reason ?? error.message)
}

/** Only the message tells a wrong peer ID from other handshake errors. */
export function formatDialError(error: unknown): string {
  const message = formatError(error)
  if (message.includes('via relay with status')) return `The relay can't reach that board (${message}).`
  if (!message.includes('does not match expected remote peer id')) return message
  return 'The node at that address has a different peer ID. Copy the address that it prints now.'
}

export function formatStartError(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  return error.name === listenError ? `Couldn't listen on ${formatError(error)}\nTry another --port.` : error.message
}
