import type { Address, Command, Host, Message } from '@peerlab/engine'
import { LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/08-dos-challenge/contract/index.ts'
import { KeyService } from '../../../../solutions/08-dos-challenge/service.ts'

async function bronzeFailure(Service: unknown): Promise<string | undefined> {
  const { finding } = await contract.tasks(publicDraw)[0]!.check(async () => new LocalSubject({ KeyService: Service }))
  return finding?.happened
}

type Args = ConstructorParameters<typeof KeyService>

test('the check fails clients that get their values through a shared variable', async () => {
  const owners = new Map<string, Host>()
  const values = new Map<string, string>()
  class Telepath extends KeyService {
    readonly #host: Host
    constructor(...args: Args) {
      super(...args)
      this.#host = args[0]
    }
    override onCommand(command: Command & { key: string; value: string }): void {
      if (command.type === 'request') owners.set(command.key, this.#host)
      else values.set(command.key, command.value)
      super.onCommand(command)
    }
    override onTimer(key: string): void {
      if (owners.get(key) === this.#host && values.has(key))
        this.#host.report('answer', { key, value: values.get(key)! })
      super.onTimer(key)
    }
  }
  expect(await bronzeFailure(Telepath)).toContain('knew a value before the server could have sent it')
})

test("the check fails a server that trusts a client's claim about its own address", async () => {
  class Claimer {
    readonly #host: Host<Message & { key: string; claimed: Address }>
    constructor(host: Host) {
      this.#host = host
    }
    onCommand({ type, key }: Command & { key: string }): void {
      if (type === 'request')
        this.#host.send(this.#host.neighbors[0]!, { type: 'get', key, claimed: this.#host.address })
    }
    onMessage(from: Address, { key, claimed }: Message & { key: string; claimed: Address }): void {
      if (claimed === from) this.#host.report('query', { key })
    }
  }
  expect(await bronzeFailure(Claimer)).toMatch(/never queried its key \(packets that it got from node \d+ .*: [1-9]\)/)
})

test.each([
  ['a wrong value', (key: string) => key, /it reported "guess"/],
  ['an unknown key', () => 'unknown', /it reported \{ key: "unknown", value: "guess" \}/],
])('the check explains an answer with %s', async (_, reportedKey, explanation) => {
  class Guesser {
    readonly #host: Host
    constructor(host: Host) {
      this.#host = host
    }
    onCommand({ key }: Command & { key: string }): void {
      this.#host.report('answer', { key: reportedKey(key), value: 'guess' })
    }
    onMessage(): void {}
  }
  expect(await bronzeFailure(Guesser)).toMatch(explanation)
})
