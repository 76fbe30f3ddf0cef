/**
 * Every platform's download must produce the same grades. The student names are fictional, but the columns are real.
 */
import { strToU8, zipSync, type Zippable } from 'fflate'
import { describe, expect, it } from 'vitest'
import { graded, type Files } from '../../support/graded-class.ts'
import { isRelease } from '../../../support/sample.ts'

// The fake grader gives these two files 25 and 10 points.
const ann = 'deliver spread'
const bob = 'deliver'
const plainRoster = 'id,name\nann,Ann Ash\nbob,Bob Birch\n'
const expectedScores = { 'Ann Ash': 25, 'Bob Birch': 10 }

function zip(files: Files): Uint8Array {
  const content = Object.entries(files).map(([path, text]) => [path, typeof text === 'string' ? strToU8(text) : text])
  return zipSync(Object.fromEntries(content) as Zippable)
}

const downloads: { readonly [platform: string]: { readonly roster: string; readonly files: Files } } = {
  Canvas: {
    roster: `Student,ID,SIS User ID,SIS Login ID,Section,Lab 3 Gossip (98765),Final Score
    Points Possible,,,,,100,(read only)
"Ash, Ann",1001,S-1,annash,P2P-01,,
"Birch, Bob",1002,S-2,bobbirch,P2P-01,,
"Student, Test",9999,,b5bc1f0e,P2P-01,,
`,
    files: { 'ashann_1001_456_gossip.ts': ann, 'birchbob_LATE_1002_457_gossip-1.ts': bob },
  },
  'Moodle, with its grading worksheet': {
    roster: `Identifier,"Full name","Email address",Status,Grade,"Last modified (submission)","Last modified (grade)","Feedback comments"
"Participant 51","Ann Ash",ann@example.org,"Submitted for grading",,"Monday, 30 November 2026, 5:58 PM",-,
"Participant 52","Bob Birch",bob@example.org,"Submitted for grading",,"Monday, 30 November 2026, 6:01 PM",-,
`,
    files: {
      'Ann Ash_51_assignsubmission_file_/gossip.ts': ann,
      'Ann Ash_51_assignsubmission_onlinetext_/onlinetext.html': 'Here it is.',
      'Bob Birch_52_assignsubmission_file_/gossip.ts': bob,
    },
  },
  'Moodle, flattened, with a participant list': {
    roster:
      'First name,Last name,Email address,Groups\nAnn,Ash,ann@example.org,Monday\nBob,Birch,bob@example.org,Monday\n',
    files: {
      'Ann Ash_51_assignsubmission_file_gossip.ts': ann,
      'Bob Birch_52_assignsubmission_file_gossip.ts': bob,
    },
  },
  Blackboard: {
    roster: `"Last Name","First Name","Username","Student ID","Last Access","Availability","Lab 3 [Total Pts: 100 Score] |534283"
"Ash","Ann","annash","S-1","2026-11-30 17:58:00","Yes",""
"Birch","Bob","bobbirch","S-2","2026-11-30 17:58:00","Yes",""
`,
    files: {
      'gradebook_P2P_Lab3_annash_attempt_2026-11-30-17-58-12.txt': 'Name: Ann Ash (annash)',
      'gradebook_P2P_Lab3_annash_attempt_2026-11-30-17-58-12_gossip.ts': ann,
      'gradebook_P2P_Lab3_bobbirch_attempt_2026-11-29-10-00-00_gossip.ts': 'silence',
      'gradebook_P2P_Lab3_bobbirch_attempt_2026-11-30-18-01-12_gossip.ts': bob,
    },
  },
  Brightspace: {
    roster: `OrgDefinedId,Username,Last Name,First Name,Email,Lab 3 Points Grade,End-of-Line Indicator
#0012345,#annash,Ash,Ann,ann@example.org,,#
#0012346,#bobbirch,Birch,Bob,bob@example.org,,#
`,
    files: {
      'index.html': '<html></html>',
      '119262-251772 - Ann Ash - Nov 30, 2026 558 PM - gossip.ts': ann,
      '119263-251772 - 0012346 - Bob Birch - Nov 30, 2026 601 PM/gossip.ts': bob,
    },
  },
  Gradescope: {
    roster: `First Name,Last Name,SID,Email,Sections,Total Score,Max Points,Status,Submission ID,Submission Time,Lateness (H:M:S)
Ann,Ash,0012345,ann@example.org,,,100.0,Ungraded,111,2026-11-30 17:58:13 +0100,00:00:00
Bob,Birch,0012346,bob@example.org,,,100.0,Ungraded,112,2026-11-30 18:01:00 +0100,00:00:00
`,
    files: {
      'assignment_7_export/submission_metadata.yml': `submission_111:
  :submitters:
  - :name: Ann Ash
    :sid: '0012345'
    :email: ann@example.org
  :created_at: !ruby/object:ActiveSupport::TimeWithZone
    utc: &1 2026-11-30 16:58:13.123456000 Z
    time: 2026-11-30 17:58:13.123456000 Z
submission_112:
  :submitters:
  - :name: Bob Birch
    :sid: '0012346'
    :email: bob@example.org
  :created_at: 2026-11-30 17:01:00.000000000 Z
`,
      'assignment_7_export/submission_111/gossip.ts': ann,
      'assignment_7_export/submission_112/gossip.ts': bob,
    },
  },
  'GitHub Classroom': {
    roster:
      '"identifier","github_username","github_id","name"\n"ann@example.org","ann-ash","1","Ann Ash"\n"bob@example.org","bob-b","2","Bob Birch"\n',
    files: {
      'gossip-submissions/gossip-ann-ash/labs/03-gossip/gossip.ts': ann,
      'gossip-submissions/gossip-ann-ash/engine/protocols/gossip.ts': 'fanout',
      'gossip-submissions/gossip-bob-b/labs/03-gossip/gossip.ts': bob,
    },
  },
  'Classroom 50': {
    roster:
      'username,first_name,last_name,email,section,github_id,role\nann-ash,Ann,Ash,ann@example.org,1,11,student\n' +
      'bob-b,Bob,Birch,,1,12,student\nprof,Pia,Pine,,,13,teacher\n',
    files: {
      'p2p-gossip_submissions_2026_12_01_T_10_00_00/scores.csv': 'username,score\n',
      'p2p-gossip_submissions_2026_12_01_T_10_00_00/p2p-gossip-ann-ash/labs/03-gossip/gossip.ts': ann,
      'p2p-gossip_submissions_2026_12_01_T_10_00_00/p2p-gossip-bob-b/labs/03-gossip/gossip.ts': bob,
    },
  },
  Sakai: {
    roster: `"Lab 3 Gossip","SCORE_GRADE_TYPE"
""
"Display ID","ID","Last Name","First Name","grade","Submission date","Late submission"
"annash","annash","Ash","Ann","","2026-11-30T17:50:05Z","On time"
"bobbirch","bobbirch","Birch","Bob","","2026-11-30T17:51:05Z","On time"
`,
    files: {
      'Lab 3 Gossip/grades.csv': '"Lab 3 Gossip"',
      'Lab 3 Gossip/Ash, Ann(annash)/Submission attachment(s)/gossip.ts': ann,
      'Lab 3 Gossip/Ash, Ann(annash)/timestamp.txt': '20261130175005000',
      'Lab 3 Gossip/Birch, Bob(bobbirch)/Submission attachment(s)/gossip.ts': bob,
    },
  },
  'Microsoft Teams': {
    roster:
      '\ufeff"First Name","Last Name","Email Address","Lab 3","Points","Feedback"\n' +
      '"Ann","Ash","annash@uni.example","","100",""\n"Bob","Birch","bobbirch@uni.example","","100",""\n',
    files: {
      'Student Work/Submitted files/Ann Ash/Lab 3/Version 1/gossip.ts': 'fanout',
      'Student Work/Submitted files/Ann Ash/Lab 3/Version 2/gossip.ts': ann,
      'Student Work/Submitted files/Bob Birch/Lab 3/Version 1/gossip.ts': bob,
      'Student Work/Working files/Ann Ash/Lab 3/gossip.ts': 'fanout',
    },
  },
  'ILIAS, with teams': {
    roster: 'Login,Nachname,Vorname\nannash,Ash,Ann\nbobbirch,Birch,Bob\n',
    files: {
      'Abgaben/Team 12/Ash_Ann_annash_301/gossip.ts': ann,
      'Abgaben/Team 13/Birch_Bob_bobbirch_302/gossip.ts': bob,
    },
  },
  PrairieLearn: {
    roster:
      'UID,UIN,Username,Name,Role\nannash@uni.example,1,annash,Ann Ash,Student\nbobb@uni.example,2,bobb,Bob Birch,Student\n',
    files: {
      'Homework1/annash@uni.example_1_gossip_7_gossip.ts': ann,
      'Homework1/bobb@uni.example_2_gossip_8_gossip.ts': bob,
    },
  },
  'Moodle, with groups': {
    roster: `Identifier,Full name,Email address,Status,Group,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
Participant 51,Ann Ash,ann@example.org,Submitted for grading,Red,,100.00,"Monday, 30 November 2026, 5:58 PM",-
Participant 52,Bob Birch,bob@example.org,Submitted for grading,Blue,,100.00,"Monday, 30 November 2026, 5:58 PM",-
`,
    files: {
      'Red-Ann Ash_51_assignsubmission_file_/gossip.ts': ann,
      'Blue-Bob Birch_52_assignsubmission_file/gossip.ts': bob,
    },
  },
  'form responses': {
    roster:
      'Timestamp,What is your full name?,"University e-mail, please",Your file\n' +
      '2026-11-29 10:00,Ann Ash,ann@example.org,https://drive.example/1\n' +
      '2026-11-30 17:00,Ann Ash,ann@example.org,https://drive.example/2\n' +
      '2026-11-30 17:58,Bob Birch,bob@example.org,https://drive.example/3\n',
    files: { 'gossip - Ann Ash.ts': 'fanout', 'gossip (1) - Ann Ash.ts': ann, 'gossip - Bob Birch.ts': bob },
  },
  'Google Classroom and Forms': {
    roster: `Last Name,First Name,Email Address,Lab 3
Date,,,2026-11-30
Points,,,100
Ash,Ann,ann@example.org,
Birch,Bob,bob@example.org,
`,
    files: { 'gossip - Ann Ash.ts': ann, 'gossip - Bob Birch.ts': bob },
  },
}

describe.each(Object.entries(downloads))('a download from %s', (platform, { roster, files }) => {
  // An online text and an earlier version may each hold work, which would raise a question.
  const options = { anyway: Object.keys(files).some((path) => /onlinetext|Version 2/.test(path)) }

  it('produces the expected grades', async () => {
    expect((await graded(files, roster, options)).scores).toEqual(expectedScores)
  })

  it.runIf(isRelease || platform === 'Gradescope').each([
    ['as a ZIP file', (): Files => ({ 'download.zip': zip(files) })],
    [
      'when extracted on macOS into an extra directory',
      (): Files => ({
        ...Object.fromEntries(Object.entries(files).map(([path, text]) => [`Download/${path}`, text])),
        '__MACOSX/Download/._x': '',
      }),
    ],
  ])('produces the same grades %s', async (_how, form) => {
    expect(await graded(form(), roster, options)).toMatchObject({ scores: expectedScores })
  })
})

it('fills in a grading worksheet that Moodle can import', async () => {
  const { files, roster } = downloads['Moodle, with its grading worksheet']!
  expect((await graded(files, roster, { anyway: true })).sheet.split('\r\n').slice(0, 2)).toEqual([
    'Identifier,Full name,Email address,Status,Last modified (submission),Last modified (grade),Grade',
    'Participant 51,Ann Ash,ann@example.org,Submitted for grading,"Monday, 30 November 2026, 5:58 PM",,25',
  ])
})

describe('a download that would give wrong grades', () => {
  it('stops with an explanation if no submission matches a student', async () => {
    const files = { 'x1/gossip.ts': ann, 'x2/gossip.ts': bob }
    await expect(graded(files, plainRoster)).rejects.toThrow(
      '0 of 2 submissions match a student. Unmatched names include x1, x2',
    )
    expect((await graded(files, plainRoster, { anyway: true })).scores).toEqual({ 'Ann Ash': 0, 'Bob Birch': 0 })
  })

  it('gives no grades while file dates would make the students late', async () => {
    const time = 10 ** 12
    const files = { 'ann/gossip.ts': { text: ann, time }, 'bob/gossip.ts': { text: bob, time } }
    const rules = { due: '2001-01-01', late: '10%/day' }
    expect((await graded(files, plainRoster, rules)).scores).toEqual({ 'Ann Ash': null, 'Bob Birch': null })
    const roster = 'id,name,handed_in\nann,Ann Ash,2000-12-31\nbob,Bob Birch,2000-12-31\n'
    expect((await graded(files, roster, rules)).scores).toEqual(expectedScores)
  })

  it("grading stops if the roster's groups look like class sections whose members submit individually", async () => {
    const sections = 'id,name,group\nann,Ann Ash,Monday\nbob,Bob Birch,Monday\n'
    const own = { 'ann/gossip.ts': ann, 'bob/gossip.ts': bob }
    await expect(graded(own, sections)).rejects.toThrow(
      'such as "Monday", members submitted different work, but only the best submission would count',
    )
    expect((await graded(own, sections, { columns: 'group=' })).scores).toEqual(expectedScores)
  })

  it("asks for a time zone if late penalties apply and the platform doesn't give one", async () => {
    const { roster: from, files: all } = downloads['Blackboard']!
    const rules = { due: '2026-11-30T18:00+01:00', late: '10%/day' }
    await expect(graded(all, from, rules)).rejects.toThrow('have no time zone')
    const { scores } = await graded(all, from, { ...rules, timeZone: 'Europe/Berlin' })
    expect(scores).toEqual({ 'Ann Ash': 25, 'Bob Birch': 9 })
  })
})
