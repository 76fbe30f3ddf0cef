import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { collectDeclarations } from '../../../apps/practice/editor/language/build.ts'
import { LabLanguageService } from '../../../apps/practice/editor/language/service.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { compileFiles } from '../../support/compile-lab.ts'

const service = new LabLanguageService(collectDeclarations())

test.each(readManifests())(
  "the browser compiles $id's starter and solution, and finds no type errors",
  async (manifest) => {
    const solved = (file: string): string => readFileSync(join(foldersOf(manifest.id).solution, file), 'utf8')
    for (const read of [(file: string) => starterText(manifest, file), solved]) {
      const files = Object.fromEntries(manifest.files.map((file) => [file, read(file)]))
      expect((await compileFiles(files)).faults).toEqual([])
      for (const file of manifest.files) expect(service.typeErrors({ files, file, at: 0 })).toEqual([])
    }
  },
)
