import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, extname } from 'node:path'
import { readText } from '../../../shared/read-text.ts'
import type { Context } from '../../shared/context.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { checkFileName } from '../../shared/output-file.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { builtInPlans } from './find-plan.ts'
import { readCourse } from './read-course.ts'
import { partsOf } from './select-slides.ts'

/** `peerlab plan new`: copies a built-in plan, and adds comments that show what else a plan can contain. */
export function newPlan({ out }: Context, file: string, from: string): void {
  const plans = builtInPlans()
  const ids = plans.map(({ id }) => id)
  const source = plans.find(({ id }) => id === from.toLowerCase())
  if (source === undefined)
    throw new UsageError(
      `Unknown plan "${from}" for --from.${didYouMean(from, ids)}`,
      `Available plans: ${ids.join(', ')}.`,
    )
  checkFileName(file, { option: 'The new plan', example: 'my-workshop.yaml' })
  if (!/^\.ya?ml$/i.test(extname(file))) {
    const fix = ids.includes(file)
      ? `To copy that plan, run: npx peerlab plan new --from ${file}`
      : 'Use a name such as my-workshop.yaml.'
    throw new UsageError(`The file name "${file}" doesn't end in .yaml.`, fix)
  }
  mkdirSync(dirname(file), { recursive: true })
  try {
    writeFileSync(file, withComments(readText(source.path)), { flag: 'wx' })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    throw new UsageError(`${file} already exists.`, 'Choose another name for the new plan.')
  }
  out.line(`Wrote ${file}, based on the ${source.id} plan.`)
  out.line(`To check it and see its timetable, run: npx peerlab plan show ${formatArgument(file)}`)
  out.line(`To present it, run: npx peerlab start --plan ${formatArgument(file)} --share`)
}

function withComments(plan: string): string {
  const course = readCourse()
  const partsComment = (module: string): string =>
    `    # Parts: ${partsOf(course.filter((slide) => slide.module === module)).join(', ')}`
  const commented = plan
    .replaceAll('\r\n', '\n')
    .replace(/^title: .*$/m, '$&\n# name: Ada Lovelace\n# logo: logo.svg\n# starts: 18:30')
    .replace(/^minutes: .*$/m, '$& # Peerlab warns you if the agenda takes longer.')
    .replace(/^agenda:$/m, '\n$&\n  # - slides: welcome.md # Your own Markdown slides, with --- between them')
    .replace(
      /^( {2}- module: (\S+).*)((?:\n {4}.*)*)/gm,
      (_step, line: string, module: string, keys: string) =>
        `${line}\n${partsComment(module)}${keys || '\n    skip: []'}`,
    )
  return `# A Peerlab workshop plan. See docs/workshop-plans.md for every key.
# "skip" takes part names and slide ids. To list them, run: npx peerlab plan slides <module>

${commented}`
}
