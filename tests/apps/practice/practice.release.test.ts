import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { collectDeclarations } from '../../../apps/practice/editor/language/build.ts'
import { LabLanguageService } from '../../../apps/practice/editor/language/service.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { compile } from '../../../ui/labs/code/compile.ts'

const service = new LabLanguageService(collectDeclarations())

test.each(readManifests())("the browser compiles $id's starter and solution, and finds no type errors", (manifest) => {
  const solved = (file: string): string => readFileSync(join(foldersOf(manifest.id).solution, file), 'utf8')
  for (const read of [(file: string) => starterText(manifest, file), solved]) {
    const files = Object.fromEntries(manifest.files.map((file) => [file, read(file)]))
    const { scripts, faults } = compile(files)
    expect(faults).toEqual([])
    // Lab 16g imports types.ts only for its types, so that file has no script.
    for (const file of manifest.files.filter((each) => each !== 'types.ts')) {
      // Stack traces refer to lines in the compiled script, so its line numbers must match those of the source.
      expect(scripts[file]!.split('\n').length).toBe(files[file]!.split('\n').length)
    }
    for (const file of manifest.files) expect(service.typeErrors({ files, file, at: 0 })).toEqual([])
  }
})
