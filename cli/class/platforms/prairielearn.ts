import { createHash } from 'node:crypto'
import { starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { compiledStarter, languageNames, languagesOf, mainFileOf } from '../../grading/languages/index.ts'
import { translateReadme } from '../../labs/languages/translate.ts'
import { formatCount } from '../../shared/format.ts'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import { graderFiles, starterFiles, textFile, type GraderLab, type PackageFiles } from './package-files.ts'
import { toolchainsFile } from './toolchains-script.ts'

/**
 * Builds the PrairieLearn package. `question` goes in the course's questions directory, and `image` is the build
 * context for the grading image. Grading runs without network access, so the image includes every dependency. The key
 * goes in the question's `tests` directory and never in the image.
 */
export function prairielearnFiles(lab: GraderLab, key: Uint8Array | undefined, image: string): PackageFiles {
  const files = graderFiles(lab, 'image/peerlab')
  files.set('image/Dockerfile', textFile(dockerfile(lab, image)))
  files.set('image/grade.sh', textFile(gradeScript(lab), true))
  for (const [path, file] of starterFiles(lab, 'question/initial')) {
    const name = path.slice('question/initial/'.length)
    const download = `question/clientFilesQuestion/${name === 'README.md' ? 'task.md' : name}`
    files.set(starterNames(lab).includes(name) ? path : download, file)
  }
  for (const language of lab.compilers ?? []) {
    files.set(`question/initial/${mainFileOf(lab, language)}`, textFile(compiledStarter(lab, language)))
    files.set(`question/clientFilesQuestion/task-${language}.md`, textFile(translateReadme(lab, language)))
  }
  files.set('question/info.json', textFile(`${JSON.stringify(questionInfo(lab, key !== undefined, image), null, 2)}\n`))
  files.set('question/question.html', textFile(questionHtml(lab)))
  if (key !== undefined) files.set('question/tests/key', { data: key, isExecutable: false, isPrivate: true })
  return files
}

/** The most that PrairieLearn allows. The grader extends its own five-minute limit while slow code makes progress. */
const timeoutSeconds = 600

function questionInfo({ id, title }: Manifest, hasKey: boolean, image: string): object {
  return {
    uuid: uuidOf(`peerlab question ${id}`),
    title,
    topic: 'Peer-to-peer networking',
    tags: ['peerlab'],
    type: 'v3',
    gradingMethod: 'External',
    singleVariant: true,
    externalGradingOptions: {
      image,
      entrypoint: ['/opt/peerlab/grade.sh', id, ...(hasKey ? ['--key', '/grade/tests/key'] : [])],
      timeout: timeoutSeconds,
      enableNetworking: false,
    },
  }
}

const aceModes = { ts: 'typescript', rust: 'rust', go: 'golang' } as const

function questionHtml(lab: GraderLab): string {
  const { title, files, tasks, compilers = [] } = lab
  const items = tasks.map(
    ({ title: task, points }) => `    <li>${escapeMarkup(task)} (${formatCount(points, 'points')})</li>`,
  )
  const editor = (file: string, language: keyof typeof aceModes): string =>
    `<pl-file-editor file-name="${file}" ace-mode="ace/mode/${aceModes[language]}" source-file-name="${file}" directory="initial"></pl-file-editor>`
  const editors = [
    ...files.map((file) => editor(file, 'ts')),
    ...compilers.map((language) => editor(mainFileOf(lab, language), language)),
  ]
  return `<pl-question-panel>
  <p>${escapeMarkup(title)}</p>
  <ol>
${items.join('\n')}
  </ol>
  <p>Full instructions: <pl-file-download file-name="task.md"></pl-file-download></p>
${languagesHtml(lab)}</pl-question-panel>

${editors.join('\n')}

<pl-submission-panel>
  <pl-external-grader-results></pl-external-grader-results>
  <pl-file-preview></pl-file-preview>
</pl-submission-panel>
`
}

function languagesHtml(lab: GraderLab): string {
  if (lab.compilers === undefined)
    return languagesOf(lab).length > 1 ? '  <p>This question only accepts TypeScript.</p>\n' : ''
  const downloads = lab.compilers.map(
    (language) =>
      `  <p>Instructions for ${languageNames[language]}: <pl-file-download file-name="task-${language}.md"></pl-file-download></p>\n`,
  )
  return `${downloads.join('')}  <p>Edit the file for one language, and leave the others unchanged.</p>\n`
}

function dockerfile({ compilers }: GraderLab, image: string): string {
  const install = compilers === undefined ? '' : `RUN sh ${toolchainsFile} install ${compilers.join(' ')}\n`
  return `# docker build --pull --platform linux/amd64 --tag ${image} .
# docker push ${image}
FROM node:26-slim
WORKDIR /opt/peerlab
COPY peerlab/ ./
RUN npm ci --no-audit --no-fund && npm cache clean --force
RUN node cli/bin/peerlab.js prepare --grader
${install}COPY grade.sh ./
RUN chmod 755 grade.sh
`
}

function gradeScript({ compilers }: GraderLab): string {
  const wrapper = compilers === undefined ? '' : `sh "$peerlab/${toolchainsFile}" run `
  return `#!/bin/sh
# grade.sh <lab> [options for "peerlab grade"]. Set GRADE_ROOT and PEERLAB_ROOT to test this script locally.
set -eu
export GRADE_ROOT="\${GRADE_ROOT:-/grade}"
lab=$1
shift
peerlab="\${PEERLAB_ROOT:-/opt/peerlab}"
exec ${wrapper}node "$peerlab/cli/bin/peerlab.js" grade "$lab" \\
  --submission "$GRADE_ROOT/student" --format prairielearn "$@"
`
}

/**
 * Derives a stable UUID, so that exporting a question again doesn't orphan its grades. PrairieLearn expects the version
 * 4 format.
 */
function uuidOf(name: string): string {
  const hex = createHash('sha256').update(name).digest('hex')
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20, 32)}`
}
