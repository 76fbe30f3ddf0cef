import { expect, test } from 'vitest'
import { applyAcceptances, arithmeticIds } from '../../../../cli/simulate/score/accept.ts'
import { checkArithmetic } from '../../../../cli/simulate/score/arithmetic.ts'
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

test.each([
  [{ witholding: 'Known.' }, 'Did you mean "withholding"?'],
  [{ withholding: true }, 'accept.withholding is true.'],
  [{ 'withholding:votes': 'Known.' }, 'unknown topic'],
  [{ 'trial-slow:blocks': 'Known.' }, 'covers the whole file'],
])('rejects %j', (accept, message) => {
  expect(() => configWith({ accept })).toThrow(message)
})
