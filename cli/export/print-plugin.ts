/** What printing needs of Slidev 53, as changes to its files. */
const changes = [
  // Tells a slide that it is printed: `$renderContext` is then `print`. Slidev has the word, and does not use it here.
  { file: '/internals/PrintSlideClick.vue', before: '<SlideWrapper', after: '<SlideWrapper render-context="print"' },
  // Its navigation knows the speaker's notes, and is a global in development only.
  { file: '/setup/root.ts', before: 'if (__DEV__)', after: 'if (true)' },
  // So it is there before the router has read which slides are asked for.
  {
    file: '/composables/useNav.ts',
    before: 'currentRoute?.query?.range',
    after: "new URL(location.href).searchParams.get('range')",
  },
]

/** A plugin for Vite that makes these changes. It fails for a Slidev in which one of the places is gone. */
export const printPlugin = {
  name: 'peerlab:print',
  enforce: 'pre' as const,
  transform(code: string, id: string): string | undefined {
    const change = changes.find(({ file }) => id.replace(/\?v=\w+$/, '').endsWith(`/@slidev/client${file}`))
    if (change === undefined) return undefined
    const { before, after } = change
    if (code.includes(before)) return code.replace(before, after)
    throw new Error(`${id} has no "${before}": look how this version of Slidev prints a slide`)
  },
}
