/** Checks `wrap` and `peel` by calling them directly, with keys that the grader generates. */
import {
  address,
  bytes,
  deriveStream,
  oneOf,
  orNull,
  record,
  type Address,
  type Data,
  type RunSpec,
} from '@peerlab/engine'
import { cellBytes, layerBytes, peel, wrap, type Hop } from '@peerlab/engine/protocols'
import {
  expectCall,
  judgeCalls,
  plural,
  show,
  type ByteField,
  type ByteRow,
  type BytesFigure,
  type Call,
  type Emphasis,
  type Outcome,
  type Slot,
  type SlotsFigure,
  type SubjectFactory,
  type ViolationFacts,
} from '@peerlab/engine/judging'
import { cellFields, headerBytes, keyBytes, previewBytes, sizeFigure } from './figures.ts'

/** Generates hops with random addresses and keys. */
function hopsOf(seed: number, count: number): Hop[] {
  const random = deriveStream(seed, 'hops')
  const draw = (bytes: number): Uint8Array => Uint8Array.from({ length: bytes }, () => random.integer(256))
  const address = (): Address => (1 + random.integer(2 ** 32)) as Address
  return Array.from({ length: count }, () => ({
    address: address(),
    publicKey: draw(32),
    secret: draw(32),
    nonce: draw(12),
  }))
}

type Layer = NonNullable<ReturnType<typeof peel>>
type Route = Omit<Layer, 'inside'>
type Problem = Partial<ViolationFacts>

/** A position inside the ciphertext. */
const corruptedByte = 60

const requestTexts = ['Who pays for a strike?', 'x', '']

const layerShape = record({ command: oneOf(['pass', 'ask', 'answer']), address, inside: bytes })

export async function checkWrap(seed: number, spec: RunSpec, subject: SubjectFactory): Promise<Outcome> {
  const calls = [3, 1, 5].flatMap((count) =>
    requestTexts.map((text, i): Call => {
      const hops = hopsOf(seed + 10 * i, count)
      const site = (text === '' ? 0 : 7000 + seed + i) as Address
      return expectCall('onion/wrap', {
        name: 'wrap',
        args: [text, site, hops.map((hop) => ({ ...hop }))],
        should: `wrap() should return a ${cellBytes}-byte Uint8Array`,
        described: `Uint8Array(${cellBytes})`,
        accepts: (result) => findCellProblem(result, text, site, hops) === undefined,
        explain: (result) => ({ comparison: undefined, ...findCellProblem(result, text, site, hops) }),
      })
    }),
  )
  const property = "each hop's layer names the next hop, and the last layer contains the request"
  return withCall(await judgeCalls(property, calls, spec, subject), 'wrap(text, site, hops)')
}

/** Peels a cell hop by hop, and describes the first problem it finds. */
function findCellProblem(cell: unknown, text: string, site: Address, hops: readonly Hop[]): Problem | undefined {
  if (!(cell instanceof Uint8Array)) return { but: `it returned ${show(cell)}` }
  if (cell.length !== cellBytes) {
    const layers = Math.abs(cell.length - cellBytes) / layerBytes
    return {
      should: `wrap() should return ${cellBytes} bytes for ${plural(hops.length, 'hop')}`,
      but: `it returned ${cell.length}`,
      note: Number.isInteger(layers)
        ? `The difference is exactly ${plural(layers, 'layer')} of ${layerBytes} bytes.`
        : undefined,
      figure: sizeFigure(cell.length),
    }
  }
  const withLayers = (should: string, but: string): Problem => ({ should, but, figure: layersFigure(cell, site, hops) })
  let inside = cell
  for (const [i, hop] of hops.entries()) {
    const layer = peel(inside, hop.secret)
    const name = `Layer ${i + 1} of ${hops.length}`
    if (layer === null) {
      const other = hops.findIndex(({ secret }) => peel(inside, secret) !== null)
      return withLayers(
        `${name}, counting from the outside, should be for hop ${i + 1}`,
        `${other < 0 ? 'no hop' : `only hop ${other + 1}`} can decrypt it`,
      )
    }
    if (inside.subarray(0, keyBytes).join() !== hop.publicKey.join()) {
      const comparison = { expected: previewBytes(hop.publicKey), actual: previewBytes(inside) }
      return {
        ...withLayers(`${name} should start with the \`publicKey\` of hop ${i + 1}`, 'it starts with other bytes'),
        comparison,
      }
    }
    const expected = expectedRoute(i, site, hops)
    if (layer.command !== expected.command || layer.address !== expected.address)
      return withLayers(
        `${name} should say "${describeRoute(expected, site, hops)}"`,
        `it says "${describeRoute(layer, site, hops)}"`,
      )
    inside = layer.inside
  }
  const found = String.fromCharCode(...inside).replace(/\0+$/, '')
  if (found === text) return undefined
  const comparison = { expected: show(text), actual: show(found) }
  return { ...withLayers('The innermost layer should contain the request', 'it contains other text'), comparison }
}

function expectedRoute(index: number, site: Address, hops: readonly Hop[]): Route {
  const next = hops[index + 1]
  return next === undefined ? { command: 'ask', address: site } : { command: 'pass', address: next.address }
}

function describeRoute({ command, address }: Route, site: Address, hops: readonly Hop[]): string {
  const hop = hops.findIndex((each) => each.address === address)
  const target = address === site ? 'site' : hop < 0 ? address : `hop ${hop + 1}`
  return `${command} → ${target}`
}

/** Peels each layer with whichever secret fits, to show all the layers that a cell really has. */
function layersFigure(cell: Uint8Array, site: Address, hops: readonly Hop[]): SlotsFigure {
  const draw = (hop: number, route: Route): Slot => ({
    label: `hop ${hop + 1}`,
    detail: describeRoute(route, site, hops),
  })
  const expected = hops.map((_, i) => draw(i, expectedRoute(i, site, hops)))
  const actual: Slot[] = []
  let inside = cell
  for (const { label, detail } of expected) {
    const layers = hops.map(({ secret }) => peel(inside, secret))
    const layer = layers.find((each) => each !== null)
    if (layer === undefined) {
      actual.push({ label: 'unreadable', emphasis: 'wrong' })
      break
    }
    const slot = draw(layers.indexOf(layer), layer)
    actual.push({ ...slot, emphasis: slot.label === label && slot.detail === detail ? 'subject' : 'wrong' })
    inside = layer.inside
  }
  const rows = [
    { label: 'expected', slots: expected },
    { label: 'yours', slots: actual },
  ]
  return { kind: 'slots', name: 'Who can decrypt each layer, and what it says, outermost first', rows }
}

export async function checkPeel(seed: number, spec: RunSpec, subject: SubjectFactory): Promise<Outcome> {
  const hops = hopsOf(seed, 5)
  const [site, text] = [(8000 + seed) as Address, requestTexts[0]!]
  const random = deriveStream(seed, 'filler')
  const calls: Call[] = []
  let cell = wrap(text, site, hops)
  for (const [i, { secret }] of hops.entries()) {
    const layer = peel(cell, secret)!
    const padded = Uint8Array.from({ length: cellBytes }, (_, at) => cell[at] ?? random.integer(256))
    const paddingBytes = i * layerBytes
    const corrupted = padded.with(corruptedByte, padded[corruptedByte]! ^ 1)
    const explainAccepted =
      (content: string) =>
      (result: Data): Problem => ({
        but: `it returned ${layerShape(result) ? 'a layer' : show(result)}`,
        cause: 'Do you return null when `unseal` fails for every length?',
        comparison: undefined,
        figure: peelFigure([{ label: 'cell', fields: cellFields(paddingBytes, { content }), fault: 'accepted' }]),
      })
    calls.push(
      expectCall('onion/peel', {
        name: 'peel',
        args: [padded, secret],
        should: `peel() should decrypt relay ${i + 1}'s cell, which has ${i === 0 ? 'no' : `${paddingBytes} bytes of`} padding`,
        returns: orNull(layerShape),
        described: 'a layer',
        accepts: (result) => layerShape(result) && wrongFields(result, layer).length === 0,
        explain: (result) => ({
          comparison: undefined,
          ...(layerShape(result) ? explainLayer(result, layer) : explainNull(paddingBytes)),
        }),
      }),
      expectCall('onion/wrong-secret', {
        name: 'peel',
        args: [padded, hops[(i + 1) % hops.length]!.secret],
        should: "peel() should return null for another relay's secret",
        result: null,
        explain: explainAccepted('for another relay'),
      }),
      expectCall('onion/corrupted-cell', {
        name: 'peel',
        args: [corrupted, secret],
        should: 'peel() should return null for a cell with a flipped bit',
        result: null,
        explain: explainAccepted('one bit flipped'),
      }),
    )
    cell = layer.inside
  }
  const property = 'a relay can remove its own layer at any position in the circuit, but no other layer'
  return withCall(await judgeCalls(property, calls, spec, subject), 'peel(cell, secret)')
}

const peelFigure = (rows: readonly ByteRow[]): BytesFigure => ({ kind: 'bytes', name: 'The input to peel()', rows })

function explainNull(paddingBytes: number): Problem {
  const passed = paddingBytes === 0 ? [] : [{ label: 'worked', fields: cellFields(paddingBytes - layerBytes) }]
  return {
    cause:
      paddingBytes === 0
        ? `Does your first attempt unseal everything from byte ${headerBytes} to the very end, with the cell's nonce?`
        : `Do you keep trying, with ${layerBytes} fewer bytes each time, until \`unseal\` succeeds?`,
    figure: peelFigure([...passed, { label: 'failed', fields: cellFields(paddingBytes), fault: 'returned null' }]),
  }
}

function wrongFields(actual: Layer, expected: Layer): (keyof Layer)[] {
  return (['command', 'address', 'inside'] as const).filter(
    (field) => String(actual[field]) !== String(expected[field]),
  )
}

function explainLayer(actual: Layer, expected: Layer): Problem {
  const wrong: readonly string[] = wrongFields(actual, expected)
  const fields = ({ command, address, inside }: Layer, emphasis: Emphasis): ByteField[] =>
    [
      { label: 'command', length: 1, content: command },
      { label: 'address', length: 6, content: String(address) },
      { label: 'inside', length: inside.length, content: previewBytes(inside) },
    ].map((field) => (wrong.includes(field.label) ? { ...field, emphasis } : field))
  const rows = [
    { label: 'expected', fields: fields(expected, 'subject') },
    { label: 'yours', fields: fields(actual, 'wrong') },
  ]
  return {
    but: `it returned the wrong ${wrong.map((field) => `\`${field}\``).join(' and ')}`,
    cause: 'Do you pass exactly the decrypted bytes to `layerOf`?',
    figure: { kind: 'bytes', name: 'The layer that peel() returns', rows },
  }
}

/** Names a failing call's arguments, since keys and cells are unreadable. */
function withCall({ finding }: Outcome, call: string): Outcome {
  return finding === undefined ? {} : { finding: { ...finding, call } }
}
