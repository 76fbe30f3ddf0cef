import { spawnSync } from 'node:child_process'
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createTempDir } from '../../support/temp-dir.ts'

const root = join(import.meta.dirname, '..', '..', '..')

const component = (script: string, template: string): string =>
  `<script setup lang="ts">\n${script}\n</script>\n<template>\n${template}\n</template>\n`

it('reports the position of type errors in scripts, templates, component props, and plain TypeScript files', () => {
  const dir = createTempDir()
  symlinkSync(join(root, 'node_modules'), join(dir, 'node_modules'), 'junction')
  const files = {
    'tsconfig.json': JSON.stringify({ compilerOptions: { strict: true, skipLibCheck: true, types: [] } }),
    'Right.vue': component('defineProps<{ count: number }>()', '{{ count.toFixed() }}'),
    'Script.vue': component("const count: number = 'one'", '{{ count }}'),
    'Template.vue': component('const count = 1', '← {{ count.length }}'),
    'Property.vue': component("import Right from './Right.vue'", '<Right count="one" />'),
    'plain.ts': "export { default } from './Missing.vue'\n",
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text)
  const check = join(root, 'tools', 'lint', 'check-slide-types.ts')
  const { status, stdout } = spawnSync(process.execPath, [check, '.'], { cwd: dir, encoding: 'utf8' })
  expect(stdout.match(/^\S+ error \w+/gm)?.toSorted()).toEqual([
    'Property.vue:5:8: error TS2322',
    'Script.vue:2:7: error TS2322',
    'Template.vue:5:12: error TS2339',
    'plain.ts:1:25: error TS2307',
  ])
  expect(status).toBe(1)
})
