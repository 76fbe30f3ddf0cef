/** `npm run bench -- exam [sheets per lab]` measures how well guessing does on exam sheets, in percent. */
import type { SheetPart } from '../../../cli/class/exam/sheet.ts'
import { guessingScores } from './guessing.ts'
import { codeFromHints, examLabs, sampleSheet } from './sample-sheets.ts'

const sheetsPerLab = Number(process.argv[2] ?? 20)
const parts: SheetPart[] = []
for (const lab of examLabs) {
  const designs = [codeFromHints(lab), undefined]
  for (let i = 0; i < sheetsPerLab; i++) {
    const sheet = await sampleSheet(`${lab}-${i}`, { [lab]: designs[i % designs.length] })
    parts.push(...sheet.parts)
  }
}

const groups = [...Map.groupBy(parts, ({ lab }) => lab), ['all', parts] as const]
const rows = groups.map(([name, group]) => {
  const questions = group.flatMap((part) => part.questions)
  const provided = group.filter(({ isProvided }) => isProvided).length
  return [name, { sheets: group.length, provided, ...guessingScores(questions) }]
})
console.table(Object.fromEntries(rows))
