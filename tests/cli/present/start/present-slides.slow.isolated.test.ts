/** Tests what `start` hands to the server. The server and the builds are mocked. */
import { expect, test, vi } from 'vitest'
import { startCommand } from '../../../../cli/commands/start.ts'
import { recordAnswersChoice } from '../../../../cli/labs/answers-choice.ts'
import { terminal } from '../../support/terminal.ts'

vi.mock('../../../../cli/present/start/build-decks.ts', () => ({
  builtPractice: async () => 'with answers',
  builtPracticeWithoutAnswers: async () => 'without answers',
}))
vi.mock('../../../../cli/present/start/choose-port.ts', () => ({
  retryIfPortTaken: (work) => work(),
  probePreferredPort: () => ({}),
  choosePort: () => 3030,
}))
vi.mock('../../../../stage/stage-server.ts', () => ({
  StageServer: function (options) {
    throw options
  },
}))

const everything = { practice: 'with answers', hasOfflinePackage: true }
const withheld = { practice: 'without answers', hasOfflinePackage: false }

test.for([
  ['no class', '--share', everything],
  ['no class', '--share --no-answers', withheld],
  ['a class', '--share', withheld],
  ['a class', '--public-url https://talk.example.com', withheld],
  ['a class', '--share --answers', everything],
  ['a class', '--no-open', everything],
])('with %s, start %s serves %j', async ([workspace, flags, expected]) => {
  recordAnswersChoice('/course', { answers: workspace === 'no class' })
  const options = await startCommand(terminal())
    .parseAsync(flags.split(' '), { from: 'user' })
    .catch((thrown) => thrown)
  expect({ practice: await options.practice(), hasOfflinePackage: options.packed !== undefined }).toEqual(expected)
})
