/** Compiles Rust and Go for the slides, which run the module in a browser. */
import { basename } from 'node:path'
import { bundleForSlide } from '../../../compiler/labs/bundle-for-slide.ts'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import type { BuiltCode, BundleFile } from '../../../compiler/labs/lab-code.ts'
import { workingSource } from '../../grading/lab/load-module.ts'
import { readManifests } from '../../grading/lab/manifest.ts'
import { compileModule, CompilerUnavailable, firstCompileError } from '../../grading/lab-program.ts'
import type { Source } from '../../grading/languages/index.ts'

/** Builds a lab in the workspace, in the language that the student has chosen. */
export const buildForSlide: BundleFile = async (directory, file) => {
  const manifest = readManifests().find(({ id }) => id === basename(directory))
  let name: { readonly name?: string } = {}
  try {
    const source = manifest && workingSource(manifest)
    if (source === undefined) return await bundleForSlide(directory, file)
    name = { name: ['labs', source.lab, source.dir, source.main].filter(Boolean).join('/') }
    return { ...(await compileSource(source)), ...name }
  } catch (error) {
    if (error instanceof CompilerUnavailable) return { ...name, problem: `${error.message} ${error.fix}` }
    if (error instanceof LabProblem) return { problem: error.message }
    throw error
  }
}

export async function compileSource(source: Source): Promise<BuiltCode> {
  const identity = { name: source.main, source: source.files.find(({ path }) => path === source.main)!.text }
  try {
    const { module } = (await compileModule(source))!
    return { ...identity, module: module.toBase64() }
  } catch (error) {
    if (error instanceof LabProblem) return { ...identity, problem: firstCompileError(error.message) }
    throw error
  }
}
