/**
 * Keeps browser code working in Safari 16.4, the oldest browser that we support. Vite lowers newer syntax and CSS for
 * it, but doesn't add missing APIs.
 */
import type { Node, Rule } from './rule.ts'

// The names in these selectors are regular expressions.
const globalName = (name: string): string => `:not(Property) > Identifier[name=/^(${name})$/]`
const member = (object: string, property: string): string =>
  `MemberExpression[object.name=/^(${object})$/][property.name=/^(${property})$/]`
const methodCall = (name: string): string => `CallExpression[optional=false][callee.property.name=/^(${name})$/]`

const setMethods = 'union|intersection|difference|symmetricDifference|isSubsetOf|isSupersetOf|isDisjointFrom'
const iteratorHelpers = 'map|filter|flatMap|reduce|find|some|every|forEach|take|drop|toArray'
const localeInfo = 'get(Calendars|Collations|HourCycles|NumberingSystems|TextInfo|TimeZones|WeekInfo)'
const source = 'callee.object.callee'
const onIterator = `[${source}.property.name=/^(keys|values|entries|matchAll)$/][${source}.property.type='Identifier']`
/** These return arrays: Object's functions, a node's storage.keys(), and an address table's entries(bucket). */
const onArray = [
  `[${source}.object.name=/^(Object|storage)$/]`,
  `[${source}.object.property.name=/^(storage|memory)$/]`,
  `[${source}.object.callee.property.name='storageOf']`,
  `[${source}.property.name='entries'][callee.object.arguments.length=1]`,
].join()

const newerApis: readonly (readonly [selector: string, fix: string])[] = [
  [member('Map|Object', 'groupBy'), 'Import groupBy from @peerlab/engine.'],
  [member('Promise', 'withResolvers|try|allKeyed|allSettledKeyed'), 'Use new Promise().'],
  [member('URL', 'canParse|parse'), 'Use new URL(), and catch its error.'],
  [member('AbortSignal', 'any'), 'Listen for the abort event of each signal.'],
  [member('Response', 'json'), 'Use new Response() with JSON.stringify().'],
  [member('RegExp', 'escape'), 'Escape the text with replace().'],
  [member('Error', 'isError'), 'Use instanceof Error.'],
  [member('Math', 'sumPrecise'), 'Add the numbers with reduce().'],
  [member('JSON', 'rawJSON|isRawJSON'), 'Store the value as a string.'],
  [member('Atomics', 'pause'), 'Remove the call.'],
  [`${member('Uint8Array', 'fromBase64')}, ${methodCall('toBase64|setFromBase64')}`, 'Use atob() or btoa().'],
  [`${member('Uint8Array', 'fromHex')}, ${methodCall('toHex|setFromHex')}`, 'Use the hex helpers of @noble/hashes.'],
  [globalName('Temporal|toTemporalInstant'), 'Use Date and Intl.DateTimeFormat.'],
  [globalName('Float16Array|f16round|[gs]etFloat16'), 'Use 32-bit floats.'],
  [globalName('(Async)?DisposableStack|SuppressedError'), 'Use try and finally.'],
  [member('Symbol', 'dispose|asyncDispose'), 'Use try and finally.'],
  [methodCall('transfer|transferToFixedLength'), 'Copy the buffer with slice().'],
  [methodCall(localeInfo), 'Use resolvedOptions() of an Intl format.'],
  [member('Iterator', '\\w+'), 'Use an array.'],
  [`${methodCall(iteratorHelpers)}${onIterator}:not(${onArray})`, 'Spread the iterator into an array first.'],
  // Valibot, which we import as v, has a union() too.
  [`${methodCall(setMethods)}[callee.object.name!='v']`, 'Spread the set into an array, and use has().'],
  [methodCall('getOrInsert|getOrInsertComputed'), 'Use get() and set().'],
  [methodCall('(show|hide|toggle)Popover'), 'Use v-show or a <dialog>.'],
  [methodCall('checkVisibility'), 'Use getClientRects().'],
  [methodCall('startViewTransition'), 'Use a CSS transition.'],
  [`CallExpression[callee.name='requestIdleCallback'], ${methodCall('requestIdleCallback')}`, 'Use setTimeout().'],
  ['Literal[regex.flags=/v/]', 'Use the u flag instead of v.'],
]

export const browserSupport: Rule = {
  meta: { type: 'problem', docs: { description: "disallow APIs that Safari 16.4 doesn't have" } },
  create: (context) =>
    Object.fromEntries(
      newerApis.map(([selector, fix]) => [
        selector,
        (node: Node) => context.report({ node, message: `Safari 16.4 doesn't support this. ${fix}` }),
      ]),
    ),
}
