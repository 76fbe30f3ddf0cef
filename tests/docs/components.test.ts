/** Checks the manual's examples of slides and figures against the props that the components declare. */
import { expect, test } from 'vitest'
import { camelize } from 'vue'
import { parse } from 'vue/compiler-sfc'
import { projectRoot } from '../../cli/shared/project.ts'
import { findSharedComponents } from '../../course/modules/shared-components.ts'
import { readMembers, withoutMarker } from '../support/read-members.ts'
import { blocksIn } from './support/manual.ts'

type Root = NonNullable<NonNullable<ReturnType<typeof parse>['descriptor']['template']>['ast']>
type Element = Extract<Root['children'][number], { readonly tag: string }>

const components = new Map([
  ...findSharedComponents(projectRoot),
  ['Figure', `${projectRoot}/apps/book/chapter/parts/Figure.vue`],
])

const examples = ['docs/components.md', 'ui/figures/README.md']
  .flatMap((page) => blocksIn(page))
  .filter(({ language }) => language === 'md' || language === 'vue')

function elementsIn({ children }: Root | Element): Element[] {
  return children.flatMap((child) => ('tag' in child ? [child, ...elementsIn(child)] : []))
}

function propsOf({ props }: Element): string[] {
  const names = props.flatMap((prop) => {
    if (!('arg' in prop)) return prop.name
    if (prop.name === 'model') return 'modelValue'
    return prop.name === 'bind' ? prop.arg!.loc.source : []
  })
  return names.filter((name) => name !== 'key').map((name) => camelize(name))
}

function problemsOf(element: Element): string[] {
  const file = components.get(element.tag)
  if (file === undefined) return [`<${element.tag}> doesn't exist`]
  const declared = readMembers(file)
  const given = propsOf(element)
  const unknown = given.filter((name) => !declared.map(withoutMarker).includes(name))
  const missing = declared.filter((name) => name.endsWith('!') && !given.includes(withoutMarker(name)))
  return [
    ...unknown.map((name) => `<${element.tag}> has no prop ${name}`),
    ...missing.map((name) => `<${element.tag}> requires ${withoutMarker(name)}`),
  ]
}

test.each(examples)('the example under $heading passes each component the props it declares', ({ language, text }) => {
  const { descriptor, errors } = parse(language === 'vue' ? text : `<template>${text}</template>`)
  expect(errors).toEqual([])
  // The book's compiler supplies the props of a source list.
  const tags = elementsIn(descriptor.template!.ast!).filter(({ tag }) => /^[A-Z]/.test(tag) && tag !== 'SourceList')
  expect(tags.flatMap(problemsOf)).toEqual([])
})
