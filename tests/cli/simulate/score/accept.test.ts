import { expect, test } from 'vitest'
import { applyAcceptances, arithmeticIds, simulationIds } from '../../../../cli/simulate/score/accept.ts'
import { checkArithmetic } from '../../../../cli/simulate/score/arithmetic.ts'
import { finding, note } from '../../../../cli/simulate/score/remark.ts'
import { configWith } from './configs.ts'

test.each([
  [[], ['withholding']],
  [['withholding'], []],
  [['withholding:blocks'], []],
  [['withholding:blocks_0'], ['withholding']],
  [['withholding:blocks_0', 'withholding:blocks_1'], []],
  [
    ['unscored', 'trial-slow'],
    ['withholding', 'unused-accept'],
  ],
])('on two subnets, accepting %j leaves %j', (keys, ids) => {
  const config = configWith({ topic: { count: 2 }, accept: Object.fromEntries(keys.map((key) => [key, 'Known.'])) })
  const remarks = applyAcceptances(checkArithmetic(config), config.acceptances, arithmeticIds)
  expect(remarks.filter(({ level, id }) => level === 'finding' || id === 'unused-accept').map(({ id }) => id)).toEqual(
    ids,
  )
})

test.each(['honest-deficit', 'broken-promise', 'free-promises', 'delivery-pause'])(
  'accepting %s leaves other findings and notes alone',
  (id) => {
    const { acceptances } = configWith({ accept: { [id]: 'Known.' } })
    const others = [finding('trial-slow', 'Slow.'), note(id, 'A note.')]
    const remarks = applyAcceptances([finding(id, 'Bad.'), ...others], acceptances, simulationIds)
    expect(remarks).toEqual([{ level: 'note', id, message: 'Bad.', accepted: 'Known.' }, ...others])
  },
)

test.each([
  [{ 'unscored:blocks_0': 'Old.' }, { level: 'finding', message: `Off. The file doesn't accept this for "blocks_1".` }],
  [
    { 'unscored:blocks_0': 'Old.', 'unscored:blocks_1': 'Idle.' },
    { level: 'note', accepted: 'Old. Idle.' },
  ],
])('accepting %j turns a finding on two topics into %j', (accept, expected) => {
  const { acceptances } = configWith({ topic: { count: 2 }, accept })
  const remark = { ...finding('unscored', 'Off.'), topics: ['blocks_0', 'blocks_1'] }
  expect(applyAcceptances([remark], acceptances, arithmeticIds)).toMatchObject([expected])
})

test('an acceptance for another topic is reported as unused', () => {
  const { acceptances } = configWith({ topic: { count: 2 }, accept: { 'unscored:blocks_0': 'Old.' } })
  const remark = { ...finding('unscored', 'Off.'), topics: ['blocks_1'] }
  expect(applyAcceptances([remark], acceptances, arithmeticIds)).toEqual([
    remark,
    note('unused-accept', `The file accepts "unscored:blocks_0", but these checks didn't find that.`),
  ])
})
