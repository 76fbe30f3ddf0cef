/** Tests how columns are mapped to fields by header and content, and how --columns overrides that. */
import { describe, expect, it } from 'vitest'
import { parseRoster, type Roster } from '../../../../cli/class/roster/roster.ts'
import type { Student } from '../../../../cli/class/roster/student.ts'

const labs = ['03-gossip', '06a-multiaddr', '06b-kademlia']
const read = (text: string, columns?: string): Roster => parseRoster(text, 'r.csv', { labs, columns })

/** Returns the first student, without empty fields. */
function first(text: string, columns?: string): Partial<Student> {
  const [student] = read(text, columns).students
  return Object.fromEntries(Object.entries(student!).filter(([, value]) => value !== ''))
}

describe('--columns', () => {
  it('--columns overrides header detection, even if a column name has a comma or differs in case', () => {
    const text = 'id,Name,"Name, Vorname",Team,GROUP\n1,Ash,"Ash, Ann",red,Monday\n'
    expect(first(text)).toEqual({ id: '1', name: 'Ash', group: 'Monday' })
    expect(first(text, 'name=Name, Vorname,group=team')).toEqual({ id: '1', name: 'Ann Ash', group: 'red' })
    expect(first(text, ' id = Team , group=')).toEqual({ id: 'red', name: 'Ash' })
  })

  it('--columns maps each column to at most one field, even if several columns have the same header', () => {
    expect(first('week 1,id,week-1,name\na,1,b,c\n', 'group=week 1,submission=name')).toEqual({
      id: '1',
      group: 'a',
      submission: 'c',
    })
    expect(first('id,group,Group\n1,a,b\n', 'group=Group').group).toBe('b')
    expect(first('Your name,ID,Start time\nAnn,7,\n')).toEqual({ id: '7', name: 'Ann' })
    expect(first('id,first name,Name of your cat\n1,Ann,Tom\n').name).toBe('Ann')
  })

  it('prefers an exact match if two headers differ only in punctuation', () => {
    expect(first('id,week-1,week 1\n1,a,b\n', 'group=week 1')).toEqual({ id: '1', group: 'b' })
  })

  it("selects a lab's grade column by any unique part of the lab ID", () => {
    const canvas = 'Student,ID,Section,Week 3\nAnn,1,P2P,\n'
    expect(read(canvas, 'gossip=week 3').sheet?.chosen).toEqual([['03-gossip', 'Week 3']])
    expect(read(canvas, 'gossip=').sheet?.chosen).toBeUndefined()
    for (const wrong of ['06=Week 3', 'bittorrent=Week 3', '-=Week 3', 'week 3']) {
      expect(() => read(canvas, wrong)).toThrow(`Invalid entry "${wrong}" in --columns.`)
    }
    expect(() => read(canvas, 'gossip=Week 4')).toThrow('has no column named "Week 4"')
  })
})

describe('the student ID', () => {
  it('the student ID comes from the "id" column, or else the most reliable column that is filled in for every student', () => {
    const header = 'email,student id,username'
    expect(read(`${header}\na@x,S-1,ann\nb@x,S-2,bob\n`).students.map(({ id }) => id)).toEqual(['ann', 'bob'])
    expect(read(`${header}\na@x,S-1,ann\nb@x,S-2,\n`).students.map(({ id }) => id)).toEqual(['S-1', 'S-2'])
    expect(first(`${header}\na@x,S-1,ann\n`).also).toEqual(['S-1', 'a@x'])
    expect(() => read('username,id\nann,1\nbob,\n')).toThrow('line 3: the student ID is empty')
  })

  it("a form's response number isn't used as the student ID unless --columns selects it", () => {
    const form = 'ID,Start time,Completion time,Email\n7,2026-11-29 10:00,2026-11-29 11:00,a@x\n'
    expect(first(form).id).toBe('a@x')
    expect(first(form, 'id=ID').id).toBe('7')
  })
})

describe('a form question used as a header', () => {
  it.each(['What is your full name?', 'Name, Vorname', 'Wie ist dein Vorname', 'Cognome e nome'])(
    "recognizes %j as the student's name",
    (question) => expect(first(`id,"${question}"\n1,Ann Ash\n`).name).toBe('Ann Ash'),
  )

  it.each(["Your partner's name", 'Name of your team', 'file name', 'Username on GitHub', 'Tournament'])(
    "doesn't mistake %j for the student's name",
    (question) => expect(first(`id,"${question}"\n1,Ann Ash\n`).name).toBeUndefined(),
  )
})

describe('a misspelled header', () => {
  it.each([
    ['groop', 'group'],
    ['extention', 'extension'],
    ['submision', 'submission'],
    ['handed inn', 'handed_in'],
  ])('rejects "%s" unless --columns maps "%s"', (name, meaning) => {
    const text = `id,${name}\n1,\n`
    expect(() => read(text)).toThrow(`Did you mean "${meaning}"?`)
    expect(first(text, `${meaning}=${name}`).id).toBe('1')
    expect(first(text, `${meaning}=`).id).toBe('1')
  })

  it('a column whose header looks like a typo is ignored if the correctly spelled header also exists or its header is a real word', () => {
    expect(first('id,group,groop\n1,red,\n').group).toBe('red')
    expect(read('id,groups\n1,Monday\n').unreadColumns).toEqual(['"groups"'])
  })
})

it("reads student aliases only from columns that aren't mapped to a field", () => {
  expect([...read('id,name,other\n1,Ann Ash,ann-a\n').aliases]).toEqual([['1', ['ann-a']]])
})
