/** A roster must yield the same students regardless of how the file was saved, or else fail with a clear error. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readRoster } from '../../../../cli/class/roster/read-roster.ts'
import type { Roster, RosterOptions } from '../../../../cli/class/roster/roster.ts'
import { UsageError } from '../../../../cli/shared/failure.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const folder = createTempDir()

function read(content: string | Uint8Array, options?: RosterOptions): Roster {
  writeFileSync(join(folder, 'roster.csv'), content)
  return readRoster(join(folder, 'roster.csv'), options)
}

const rows = [
  ['id', 'name', 'email', 'group', 'extension', 'handed_in'],
  ['0012345', 'Zoë Ash', 'zoe@example.org', 'red', '', '2026-11-30T17:58Z'],
  ['0012346', 'Åse Birch', 'ase@example.org', 'red', '1.5', '2026-11-30T18:10Z'],
  ['0012347', 'Cem Cedar', 'cem@example.org', '', '2026-12-14', '2026-12-13T09:00Z'],
]
const table = (separator: string, all: readonly (readonly string[])[] = rows): string =>
  all.map((cells) => `${cells.join(separator)}\n`).join('')
const text = table(',')
const swapped = (buffer: Buffer): Buffer => Buffer.from(buffer).swap16()
const withDates = (extension: string, ...handedIn: readonly string[]): string =>
  table(',', [
    rows[0]!,
    ...rows.slice(1).map((cells, i) => [...cells.slice(0, 4), i === 2 ? extension : cells[4]!, handedIn[i]!]),
  ])

describe('readRoster', () => {
  const { students } = read(text)

  it('refuses UTF-16 without a byte order mark as a usage error', () => {
    expect(() => read(Buffer.from(text, 'utf16le'))).toThrow(UsageError)
  })

  it.each<[how: string, content: string | Uint8Array]>([
    ['with a byte order mark', `\ufeff${text}`],
    ['in UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['in big-endian UTF-16', swapped(Buffer.from(`\ufeff${text}`, 'utf16le'))],
    ['in Windows-1252', Buffer.from(text, 'latin1')],
    ['with semicolons', table(';')],
    ['with semicolons and a "sep=" line', `sep=;\n${table(';')}`],
    ['with tabs', table('\t')],
    ['with pipes', table('|')],
    ['with spaces around its cells', table(' ; ')],
    ['with Windows line endings', text.replaceAll('\n', '\r\n')],
    ['with classic Mac OS line endings', text.replaceAll('\n', '\r')],
    ['with mixed line endings', text.replace('\n', '\r\n')],
    ['without a final newline', text.trimEnd()],
    ['with a title above the header', `Peer-to-peer networks\n\n${text}`],
    ['with empty rows', text.replaceAll('\n', '\n,,,,,\n')],
    ['with an empty column', text.replaceAll('\n', ',\n')],
    ['with an unknown column', text.replaceAll('\n', ',x\n').replace(',x', ',notes')],
    ['with a totals row', `${text}Total,3,,,,\n`],
    ['with quoted cells', text.replaceAll(/[^,\n]+/g, '"$&"')],
    ['with IDs written as formulas', text.replaceAll(/^00\d+/gm, '"=""$&"""')],
    [
      'with its columns reversed',
      table(
        ',',
        rows.map((cells) => cells.toReversed()),
      ),
    ],
    ['with uppercase headers', text.replace(/^.*/, (header) => header.toUpperCase())],
    ['with a group name in a different case', text.replace(',red,1', ',RED,1')],
    ['with last names first', text.replace('Zoë Ash', '"Ash, Zoë"')],
    ['with non-breaking spaces', text.replace('Zoë Ash', 'Zoë\u00a0Ash\u00a0')],
    ['with German dates', withDates('14.12.2026', '30.11.2026 17:58', '30.11.2026 18:10', '13.12.2026 9:00')],
    ['with French dates', withDates('14/12/2026', '30/11/2026 17:58', '30/11/2026 18:10', '13/12/2026 09:00')],
    ['with US dates', withDates('12/14/2026', '11/30/2026 5:58 PM', '11/30/2026 6:10 PM', '12/13/2026 9:00 AM')],
    ['with spreadsheet serial dates', withDates('46370', '46356.748611111', '46356.756944444', '46369.375')],
  ])('reads the same students from a roster %s', (_, content) => {
    const withoutCells = (all) => all.map((each) => ({ ...each, timeCell: undefined }))
    expect(withoutCells(read(content).students)).toEqual(withoutCells(students))
  })

  it('reads the same student names when the roster uses decomposed Unicode characters (NFD)', () => {
    const names = read(text.normalize('NFD')).students.map(({ name }) => name.normalize('NFC'))
    expect(names).toEqual(students.map(({ name }) => name))
  })
})

describe('an ambiguous date such as 04/12/2026', () => {
  const days = (roster: Roster): (string | undefined)[] =>
    roster.students.map(({ extension }) =>
      extension !== undefined && 'until' in extension
        ? new Date(extension.until).toISOString().slice(0, 10)
        : undefined,
    )
  const alone = 'id,extension,seen\nann,04/12/2026,\n'

  it('an ambiguous date is resolved by other dates in any column of the roster', () => {
    expect(days(read(`${alone}bob,13/12/2026,\n`))).toEqual(['2026-12-04', '2026-12-13'])
    expect(days(read(`${alone}bob,,11/30/2026\n`))).toEqual(['2026-04-12', undefined])
  })

  it('an ambiguous date requires --date-order if no other date resolves it', () => {
    expect(() => read(alone)).toThrow('could be day/month or month/day')
    expect(days(read(alone, { order: 'day first' }))).toEqual(['2026-12-04'])
    expect(days(read(alone, { order: 'month first' }))).toEqual(['2026-04-12'])
  })
})

describe("Moodle's grading worksheet", () => {
  it.each([
    [
      'German',
      'ID,Vollständiger Name,E-Mail-Adresse,Bewertung,Bestwertung,' +
        'Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung),Feedback als Kommentar',
      ['Teilnehmer/in51', 'Montag, 30. November 2026, 17:58'],
    ],
    [
      'Spanish',
      'Identificador,Nombre completo,Dirección de correo,Calificación,Calificación máxima,' +
        'Última modificación (entrega),Última modificación (calificación),Comentarios de retroalimentación',
      ['Participante51', 'lunes, 30 de noviembre de 2026, 17:58'],
    ],
    [
      'French',
      'Identifiant,Nom complet,Adresse de courriel,Note,Note maximale,' +
        'Dernière modification (travail remis),Dernière modification (note),Feedback par commentaires',
      ['Participant51', 'lundi 30 novembre 2026, 17:58'],
    ],
    [
      'Brazilian Portuguese',
      'Identificador,Nome completo,Endereço de email,Nota,Nota máxima,' +
        'Última modificação (envio),Última modificação (nota),Comentários de feedback',
      ['Participante51', 'segunda-feira, 30 de novembro de 2026 às 17:58'],
    ],
    [
      'Russian',
      'Идентификатор,Полное имя,Адрес электронной почты,Оценка,Максимальная оценка,' +
        'Последнее изменение (ответ),Последнее изменение (оценка),Отзыв в виде комментария',
      ['Участник51', 'понедельник, 30 ноября 2026, 17:58'],
    ],
  ])('is parsed in %s, including its grade column, and loses its comments', (_, header, [identifier, time]) => {
    const names = header.split(',')
    const roster = read(`${header}\n${identifier},Ann Ash,ann@example.org,,"20,00","${time}",-,\n`)
    expect(roster.students).toMatchObject([
      { name: 'Ann Ash', email: 'ann@example.org', number: '51', handedIn: Date.UTC(2026, 10, 30, 17, 58) },
    ])
    expect(roster.sheet).toMatchObject({ platform: 'moodle', marks: [{ name: names[3], max: 20 }] })
    expect(roster.sheet.header).toEqual(names.filter((_, i) => i !== 3 && i !== 7))
  })
})
