/** What a key draws never asks for more than a right answer can give, whose author is not that of the solution. */
import * as protocols from '@peerlab/engine/protocols'
import { hiddenDraw, LocalSubject } from '@peerlab/engine/judging'
import { contract } from '../../../../labs/02-discovery/contract/index.ts'
import { describeContract } from '../../describe-contract.ts'

for (let key = 0; key < 6; key++) {
  describeContract(
    `the engine's protocol passes 02-discovery in the networks of key ${key}`,
    contract,
    async () => new LocalSubject({ ...protocols }),
    hiddenDraw(Uint8Array.of(key), contract.lab),
  )
}
