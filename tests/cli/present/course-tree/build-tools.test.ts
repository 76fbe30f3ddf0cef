import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { assertSupportedSlidev, findPackage } from '../../../../cli/present/course-tree/build-tools.ts'
import { npmInstall } from '../../../../cli/shared/add-command.ts'
import { deckDependencies } from '../../../../cli/shared/module-package.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { writeFiles } from '../../support/class.ts'

test('accepts any Slidev that takes the patches, and otherwise names the version to install', () => {
  const dir = createTempDir()
  const page = readFileSync(join(findPackage('@slidev/client'), 'pages/overview.vue'), 'utf8')
  writeFiles(dir, { 'package.json': '{ "version": "99.0.0" }', 'pages/overview.vue': page })
  expect(() => assertSupportedSlidev(dir)).not.toThrow()

  writeFiles(dir, { 'pages/overview.vue': page.replaceAll('SlideWrapper', 'SlideFrame') })
  expect(() => assertSupportedSlidev(dir)).toThrow(
    expect.objectContaining({
      message: "Peerlab's theme doesn't support Slidev 99.0.0.",
      fix: `In ${join(projectRoot, 'slides')}, run: ${npmInstall} --save-dev --save-exact @slidev/cli@${deckDependencies['@slidev/cli']}`,
    }),
  )
})
