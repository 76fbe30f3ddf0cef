import { fromLink, Run } from '@peerlab/engine'
import { test } from 'vitest'
import { expectMessages } from '../../support/transcript.ts'

test('an invalid link is rejected before its run starts, with the value and what is allowed', () =>
  expectMessages(import.meta.dirname, 'link-errors.txt', (link) => [`Seed ${new Run(fromLink(link)).seed} starts.`]))
