import { expect, it } from 'vitest'
import { parsePrintedTime } from '../../../../cli/class/roster/printed-time.ts'

it.each([
  '2026-10-25 02:30 Europe/Berlin',
  '2026-10-24 23:30 Etc/GMT+1',
  '2026-10-25 09:30 Japan',
  'Date:   Sun Oct 25 02:30:00 2026 +0200',
  'Sun Oct 25 09:30:00 2026',
  'Sun, 25 Oct 2026 02:30:00 +0200',
  '1792888200 +0200',
])('reads %s', (text) => expect(parsePrintedTime(text, { zone: 'Japan' })).toBe(Date.UTC(2026, 9, 25, 0, 30)))

it.each(['2026-10-25 02:30 Europe/Berlim', '2026-03-29 02:30 Europe/Berlin'])('rejects %s', (text) => {
  expect(parsePrintedTime(text, {})).toBeUndefined()
})
