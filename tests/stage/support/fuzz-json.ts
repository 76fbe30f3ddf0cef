/** Generates JSON as text, because some of the interesting values can't be produced by `JSON.stringify`. */
import { fc } from '../../support/fast-check.ts'

/** The parts of a Valibot schema that we need to generate values for it. */
interface Schema {
  readonly type: string
  readonly entries?: Readonly<Record<string, Schema>>
  readonly item?: Schema
  readonly value?: Schema
  readonly wrapped?: Schema
  readonly literal?: unknown
  readonly options?: readonly unknown[]
}

/** Uses few distinct values, so that IDs in different messages often match. */
const number = fc.oneof(
  { weight: 8, arbitrary: fc.constantFrom('1', '1', '1', '0', '2') },
  fc.constantFrom('-1', '0.5', '99', '9007199254740991', '1e21', '1e308', '1e999'),
)
const text = fc
  .oneof(
    { weight: 6, arbitrary: fc.constantFrom('00-hello', '00-hello', '1') },
    fc.constantFrom('', '__proto__', 'constructor', '\0\u001B[2J', '\uD800', '../..', '=1+1', 'x'.repeat(5000)),
  )
  .map((value) => JSON.stringify(value))
const key = fc.oneof(text, fc.constant('"hello.ts"'))

/** Includes the depths at which `JSON.stringify` succeeds in one caller and overflows the stack in another. */
const nested = fc
  .tuple(fc.oneof(fc.integer({ min: 1, max: 100 }), fc.integer({ min: 1000, max: 10_000 })), fc.boolean())
  .map(([depth, isArray]) =>
    isArray ? '['.repeat(depth) + ']'.repeat(depth) : `${'{"a":'.repeat(depth)}1${'}'.repeat(depth)}`,
  )

export const anyJson: fc.Arbitrary<string> = fc.oneof(
  number,
  text,
  nested,
  fc.json({ maxDepth: 2 }),
  fc.constantFrom('null', '{"isPlaying":true}', '{"toString":1,"toJSON":1}', '{"__proto__":{"length":1}}'),
)

/** Generates mostly valid values so that they get past validation, with arbitrary JSON mixed in occasionally. */
export function jsonLike(schema: Schema | undefined): fc.Arbitrary<string> {
  return schema === undefined ? anyJson : fc.oneof({ weight: 12, arbitrary: matchingSchema(schema) }, anyJson)
}

function matchingSchema({ type, entries, item, value, wrapped, options, literal }: Schema): fc.Arbitrary<string> {
  if (wrapped !== undefined) return jsonLike(wrapped)
  if (item !== undefined) return fc.array(jsonLike(item), { maxLength: 3 }).map((items) => `[${items.join()}]`)
  if (value !== undefined) return fc.array(field(key, jsonLike(value)), { maxLength: 2 }).map(toObject)
  if (entries !== undefined) {
    const fields = Object.entries(entries).map(([name, schema]) =>
      field(fc.constant(`"${name}"`), jsonLike(schema)).chain((each) =>
        schema.wrapped === undefined ? fc.constant(each) : fc.constantFrom(each, ''),
      ),
    )
    return fc
      .tuple(...fields, fc.oneof({ weight: 3, arbitrary: fc.constant('') }, field(fc.constant('"extra"'), anyJson)))
      .map(toObject)
  }
  if (type === 'union' || type === 'variant') return fc.oneof(...(options as readonly Schema[]).map(jsonLike))
  if (type === 'picklist')
    return fc.constantFrom(...(options as readonly unknown[]).map((each) => JSON.stringify(each)))
  if (type === 'literal') return fc.constant(JSON.stringify(literal))
  if (type === 'boolean') return fc.constantFrom('true', 'false')
  if (type === 'number') return number
  if (type === 'string') return text
  throw new Error(`The fuzzer can't generate values for a "${type}" schema.\nAdd that type to fuzz-json.ts.`)
}

const field = (name: fc.Arbitrary<string>, value: fc.Arbitrary<string>): fc.Arbitrary<string> =>
  fc.tuple(name, value).map((parts) => parts.join(':'))

const toObject = (fields: readonly string[]): string => `{${fields.filter((each) => each !== '').join()}}`
