/** Turns the WebAssembly frames of a stack trace into the names that the functions have in the source code. */
import { Reader } from './binary.ts'

const functionNamesId = 1

/** Matches the functions of Rust's standard library, the crates that its SDK uses, and the SDKs themselves. */
const libraryFunction =
  /^(?:__|rust_|peerlab|(?:core|std|alloc|dlmalloc|hashbrown|indexmap|serde\w*|itoa|ryu|zmij|memchr|compiler_builtins)::|mem(?:cpy|move|set|cmp)$)/

/** Returns the name of each function in the stack, innermost first. A function without a name is listed by index. */
export function framesOf(stack: string, nameSection: Uint8Array | undefined): string[] {
  const names = readNames(nameSection)
  return [...stack.matchAll(/wasm-function\[(\d+)\]/g)].map(([, index]) => names.get(Number(index)) ?? `#${index}`)
}

/** Returns the innermost function that the student wrote, as far as names can tell. */
export function ownFunction(frames: readonly string[]): string | undefined {
  const names = frames.filter((name) => !name.startsWith('#')).map((name) => demangle(name.slice(0, 1000)))
  // Go qualifies names with a dot, and its linker replaces the punctuation in `(*Gossip)` with underscores.
  if (names.some((name) => /^\w+\.\w/.test(name)))
    return names.find((name) => name.startsWith('main.'))?.replace(/^main\.(?:__(\w+)_(?=\.))?/, '$1')
  return names.find((name) => !libraryFunction.test(name))
}

function readNames(section: Uint8Array | undefined): ReadonlyMap<number, string> {
  try {
    for (const reader = new Reader(section ?? new Uint8Array()); !reader.isDone;) {
      const id = reader.byte()
      const contents = new Reader(reader.block())
      if (id === functionNamesId) return new Map(contents.list(() => [contents.integer(), contents.name()] as const))
    }
  } catch {
    // Validation doesn't cover custom sections, and a malformed one only costs us the names.
  }
  return new Map()
}

/** Reduces a Rust symbol to a path such as `gossip::Gossip::on_message`, and leaves any other name unchanged. */
function demangle(symbol: string): string {
  if (symbol.startsWith('_ZN')) {
    return identifiersIn(symbol.slice(3), /^(\d+)/)
      .filter((part) => !/^h[\da-f]{16}$/.test(part) && !part.includes('$u7b$'))
      .map((part) => part.replace(/^_\$LT\$(?:\$RF\$|mut\$u20\$)*([\w.]+).*/, '$1').replaceAll('..', '::'))
      .join('::')
  }
  // In the v0 scheme, we skip tags, disambiguators, and back references, and keep the identifiers between them.
  if (symbol.startsWith('_R')) return identifiersIn(symbol.slice(2), /^(?:[sB][\da-zA-Z]*_|([1-9]\d*)_?|.)/).join('::')
  return symbol
}

/** @param token Matches either something to skip, or the length of an identifier, which it captures. */
function identifiersIn(text: string, token: RegExp): string[] {
  const identifiers: string[] = []
  for (let rest = text, match = token.exec(rest); match !== null; match = token.exec(rest)) {
    const end = match[0].length + Number(match[1] ?? 0)
    if (match[1] !== undefined) identifiers.push(rest.slice(match[0].length, end))
    rest = rest.slice(end)
  }
  return identifiers
}
