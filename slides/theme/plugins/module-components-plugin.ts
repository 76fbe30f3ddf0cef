import { globSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { findSharedComponents } from '../../../course/modules/shared-components.ts'

/**
 * Auto-imports the components in the modules' `components/` and `figures/` directories. A module's own component comes
 * first, then the shared ones, its own figures, and the components of other modules. Slidev has a single namespace for
 * components, so two authors who both wrote a `Chart.vue` would see the same chart.
 *
 * @param slides the directory that contains the modules and the theme
 */
export function moduleComponentsPlugin(slides: string) {
  const keyOf = (name: string): string => name.replace(/[-_]|\.vue$/g, '').toLowerCase()
  const dirOf = (path: string): string => path.split(/[\\/]/)[0]!
  const isComponent = (path: string): boolean => path.split(/[\\/]/)[1] === 'components'
  const listFiles = (): readonly string[] => globSync('!(theme)/{components,figures}/**/*.vue', { cwd: slides }).sort()
  const shared = new Set(Array.from(findSharedComponents(join(slides, '..')).keys(), keyOf))
  let files: readonly string[] | undefined
  return {
    name: 'peerlab:module-components',
    // This runs after Vue has compiled the template, and before Slidev's own auto-import.
    enforce: 'post' as const,
    watchChange: (): void => (files = undefined),
    transform(code: string, id: string): string | undefined {
      if (!/\.(?:vue|md)(?:\?|$)/.test(id) || !code.includes('resolveComponent')) return undefined
      const module = dirOf(relative(slides, id))
      const imports: string[] = []
      const resolved = code.replace(/\b_resolveComponent\("([\w-]+)"\)/g, (call, name: string) => {
        const named = (files ??= listFiles()).filter((file) => keyOf(basename(file)) === keyOf(name))
        const own = named.filter((file) => dirOf(file) === module)
        const fallback = shared.has(keyOf(name)) ? undefined : (own[0] ?? named.find(isComponent))
        const file = own.find(isComponent) ?? fallback
        if (file === undefined) return call // Slidev imports the shared components.
        const path = JSON.stringify(join(slides, file).replaceAll('\\', '/'))
        imports.push(`import __moduleComponent${imports.length} from ${path};`)
        return `__moduleComponent${imports.length - 1}`
      })
      return imports.length === 0 ? undefined : imports.join('') + resolved
    },
  }
}
