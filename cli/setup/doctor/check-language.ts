import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { readPackagedManifests } from '../../grading/lab/manifest.ts'
import { chosenLanguage } from '../../grading/languages/detect.ts'
import {
  compile,
  compiledStarter,
  compileProtections,
  languageNames,
  languagesOf,
  mainFileOf,
  type CompiledLanguage,
  type Language,
} from '../../grading/languages/index.ts'
import { preferredLanguage } from '../../labs/languages/lab-language.ts'
import type { DoctorResult } from '../../shared/doctor-result.ts'
import { reinstallHint } from '../../shared/project.ts'
import { caveatFor } from './check-grading.ts'

/** Rust and Go are optional, so we only check the ones that the user has chosen for a lab or is asking about. */
export function languagesToCheck(requested: Language | undefined): CompiledLanguage[] {
  const inUse = [requested, ...chosenLanguages()]
  return (['rust', 'go'] as const).filter((language) => inUse.includes(language))
}

function chosenLanguages(): (Language | undefined)[] {
  try {
    return [preferredLanguage(), ...readPackagedManifests().map((lab) => chosenLanguage(lab, foldersOf(lab.id).work))]
  } catch {
    return [] // The grading check reports a broken lab.
  }
}

/** A student who only tried a language needs to know why the doctor asks for it, and how to go back. */
function switchBackHint(language: CompiledLanguage): string {
  const labs = readPackagedManifests().filter((lab) => chosenLanguage(lab, foldersOf(lab.id).work) === language)
  if (labs.length === 0) return ''
  const ids = labs.map(({ id }) => id)
  return `\n  You chose ${languageNames[language]} for ${ids.join(', ')}. To use TypeScript instead, run: npx peerlab lab check ${ids[0]} --lang ts`
}

/** Compiles a starter, which also builds the SDK so that the labs work offline afterward. */
export async function checkLanguage(
  language: CompiledLanguage,
  onSlowStep: (message: string) => void,
): Promise<DoctorResult> {
  const name = languageNames[language]
  const manifest = readPackagedManifests().find((each) => languagesOf(each).includes(language))
  if (manifest === undefined) return { check: language, message: `None of these labs are available in ${name}.` }
  const main = mainFileOf(manifest, language)
  const files = [{ path: main, text: compiledStarter(manifest, language) }]
  const result = await compile({ language, lab: manifest.id, main, dir: '', files }, { onSlowStep })
  if (result.kind === 'unavailable')
    return {
      check: language,
      message: result.message,
      fix: result.fix + (result.reason === 'toolchain' ? switchBackHint(language) : ''),
    }
  if (result.kind !== 'rejected')
    return { check: language, message: `${name} compiles to WebAssembly.${caveatFor(compileProtections().missing)}` }
  return { check: language, message: `The ${name} starter doesn't compile:\n${result.output}\n`, fix: reinstallHint }
}
