import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { quoteVerbatim } from '../../../cli/class/shell-quote.ts'

it.skipIf(process.platform === 'win32')('passes any reason or path through a shell unchanged', () => {
  const texts = ['retake', "Ann's talk", 'a "b" $HOME `pwd`!', "it's $5", 'a\\b\\', '~', '*', '#1', 'a;b', '{a,b}', 'é']
  const output = execFileSync('sh', ['-c', `printf '%s\\n' ${texts.map(quoteVerbatim).join(' ')}`], {
    encoding: 'utf8',
  })
  expect(output.trimEnd().split('\n')).toEqual(texts)
})
