/** The editor of the practice site, as far as CodeMirror works without a page. */
import { forEachDiagnostic } from '@codemirror/lint'
import { EditorState, type TransactionSpec } from '@codemirror/state'
import { EditorView, keymap, ViewPlugin, type DecorationSet, type ViewUpdate } from '@codemirror/view'
import { expect, test, vi } from 'vitest'
import { editorFor, showFaults } from '../../../slides/practice/editor.ts'

function open(doc: string) {
  const [onChange, onCheck] = [vi.fn(), vi.fn()]
  const extensions = editorFor('a.ts', onChange, onCheck)
  return { onChange, onCheck, extensions, state: EditorState.create({ doc, extensions }) }
}

test('Ctrl + Enter and Ctrl + S check the file, before any other use of these keys', () => {
  const { state, onCheck } = open('')
  const bindings = state.facet(keymap).flat()
  for (const name of ['Mod-Enter', 'Mod-s'])
    expect(bindings.find(({ key }) => key === name)!.run!(undefined as never), `${name} is handled`).toBe(true)
  expect(onCheck).toHaveBeenCalledTimes(2)
})

test('the editor has a name, can be reached by Tab, and reads TypeScript', () => {
  const { state } = open('')
  expect(state.facet(EditorView.contentAttributes)).toEqual(
    expect.arrayContaining([{ 'aria-label': 'a.ts', tabindex: '0' }, { 'data-language': 'typescript' }]),
  )
})

test('the page gets the whole text after each change, and nothing when the cursor moves', () => {
  const { state, onChange, extensions } = open('let a')
  const own = EditorState.create({ extensions: (extensions as never[]).slice(-1) }).facet(EditorView.updateListener)
  for (const docChanged of [false, true]) for (const hear of own) hear({ docChanged, state } as ViewUpdate)
  expect(onChange.mock.calls).toEqual([['let a']])
})

test('a fault marks one character, and stays inside a text that has become shorter', () => {
  const view = {
    state: open('let a').state,
    dispatch: (change: TransactionSpec): void => void (view.state = view.state.update(change).state),
  }
  showFaults(
    view as never,
    [1, 99].map((at) => ({ file: 'a.ts', line: 1, column: 1, at, message: `at ${at}` })),
  )
  const marks: object[] = []
  forEachDiagnostic(view.state, (mark) => marks.push(mark))
  expect(marks).toEqual([
    { from: 1, to: 2, severity: 'error', message: 'at 1' },
    { from: 5, to: 5, severity: 'error', message: 'at 99' },
  ])
})

test('a long line in sight continues under its own beginning, and a line that ends in a rule is cut', () => {
  const rule = '─'.repeat(9)
  const { state, extensions } = open(['a b', '    c', `// ${rule}`, `${rule} d ─`, '  ', ''].join('\n'))
  // Only a page can make a real view: this is how a view makes its plugins.
  const plugin = (extensions as unknown[]).find((each) => each instanceof ViewPlugin) as unknown as {
    create(view: object): { readonly decorations: DecorationSet; update(update: object): void }
  }
  const viewOf = (from: number, to: number) => ({ state, visibleRanges: [{ from, to }] })
  const folding = plugin.create(viewOf(0, state.doc.length))
  const indentsAfter = (update: object): string[] => {
    folding.update({ docChanged: false, viewportChanged: false, ...update })
    const found: string[] = []
    folding.decorations.between(0, state.doc.length, (_from, _to, { spec }) => {
      found.push(/text-indent: -(\d+)ch/.exec(spec.attributes.style)?.[1] ?? 'cut')
    })
    return found
  }
  expect(indentsAfter({ view: viewOf(0, 0) })).toEqual(['2', '6', 'cut', '2', '4', '2'])
  expect(indentsAfter({ view: viewOf(5, 6), viewportChanged: true })).toEqual(['6'])
  expect(indentsAfter({ view: viewOf(0, 1), docChanged: true })).toEqual(['2'])
})
