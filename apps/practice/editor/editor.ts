import { acceptCompletion, closeCompletion, selectedCompletion } from '@codemirror/autocomplete'
import { indentWithTab } from '@codemirror/commands'
import { javascript } from '@codemirror/lang-javascript'
import { ensureSyntaxTree, HighlightStyle, indentRange, syntaxHighlighting } from '@codemirror/language'
import { setDiagnostics } from '@codemirror/lint'
import { EditorState, Prec, RangeSetBuilder, type ChangeSpec, type Extension } from '@codemirror/state'
import { Decoration, EditorView, keymap, ViewPlugin, type DecorationSet, type ViewUpdate } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { basicSetup } from 'codemirror'
import type { CompileError } from '../../../ui/labs/code/compile-error.ts'
import type { Span } from './language/service.ts'

/** Uses the palette's CSS variables, so the same theme works in light and dark mode. */
const editorTheme = EditorView.theme({
  '&': { height: '100%', backgroundColor: 'var(--panel)', color: 'var(--ink)', fontSize: '15px' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: 'clamp(23px, 2.8vh, 25px)', scrollbarWidth: 'thin' },
  '.cm-content': { padding: '0', caretColor: 'var(--ink)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '38px', paddingRight: '4px', fontSize: '14px' },
  '.cm-gutter.cm-foldGutter': { display: 'none !important' },
  '.cm-cursor': { borderLeft: '2px solid var(--ink)' },
  '.cm-gutters': { backgroundColor: 'var(--panel)', border: 'none', color: 'var(--soft)' },
  '.cm-activeLine, .cm-activeLineGutter': {
    backgroundColor: 'color-mix(in srgb, var(--tone-good) 8%, transparent)',
  },
  '.cm-activeLineGutter': { boxShadow: 'inset 3px 0 var(--tone-good)', color: 'var(--ink)', fontWeight: '700' },
  // Beside a failure, the cursor's line would look like the place of the bug.
  '&:is(.has-failure *, :has(.cm-event-error)) :is(.cm-activeLine, .cm-activeLineGutter):not(.cm-event)': {
    background: 'none',
    boxShadow: 'none',
  },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    background: 'color-mix(in srgb, var(--tone-good) 28%, transparent)',
  },
  '.cm-tooltip, .cm-panels': {
    border: '1px solid var(--soft)',
    backgroundColor: 'var(--panel)',
    color: 'var(--ink)',
  },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--ink)', color: 'var(--paper)' },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--tone-bad)' },
  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--tone-bad)',
    textUnderlineOffset: '4px',
  },
  // The font is wide, so a laptop needs tighter spacing to fit 80 columns beside the picture.
  '@media (max-height: 800px), (max-width: 1439px)': {
    '.cm-scroller': { fontSize: '14px', lineHeight: '20px', letterSpacing: '-0.6px' },
  },
  // A phone is too narrow for wrapped code, so it scrolls sideways instead.
  '@media (max-width: 600px)': {
    '.cm-content.cm-lineWrapping': { flexShrink: '0', fontSize: '14px', whiteSpace: 'pre' },
    '.cm-lineNumbers .cm-gutterElement': { minWidth: '32px', paddingRight: '2px' },
  },
  '.cm-foldPlaceholder': { border: 'none', backgroundColor: 'var(--hairline)', color: 'var(--ink)' },
})

const highlightStyle = HighlightStyle.define([
  { tag: tags.comment, color: 'var(--soft)', fontStyle: 'italic' },
  { tag: [tags.keyword, tags.modifier, tags.operatorKeyword], color: 'var(--tone-special)' },
  { tag: [tags.string, tags.number, tags.bool, tags.null, tags.regexp], color: 'var(--tone-second)' },
  { tag: [tags.typeName, tags.className], color: 'var(--tone-good)' },
])

/** Gives wrapped lines a hanging indent. Lines that end in a horizontal rule are clipped instead of wrapped. */
const hangingIndent = ViewPlugin.fromClass(
  class {
    decorations: DecorationSet

    constructor(view: EditorView) {
      this.decorations = indentDecorations(view)
    }

    update({ docChanged, viewportChanged, view }: ViewUpdate): void {
      if (docChanged || viewportChanged) this.decorations = indentDecorations(view)
    }
  },
  { decorations: ({ decorations }) => decorations },
)

function indentDecorations({ visibleRanges, state }: EditorView): DecorationSet {
  const lines = new RangeSetBuilder<Decoration>()
  for (const { from, to } of visibleRanges) {
    for (let at = from; at <= to;) {
      const line = state.doc.lineAt(at)
      const indent = line.text.search(/\S|$/) + 2
      const style = /─{9}$/.test(line.text)
        ? 'white-space: pre; overflow: clip; contain: inline-size'
        : `padding-left: calc(6px + ${indent}ch); text-indent: -${indent}ch`
      lines.add(line.from, line.from, Decoration.line({ attributes: { style } }))
      at = line.to + 1
    }
  }
  return lines.finish()
}

/** On Windows, Ctrl+Alt acts as AltGr, which many layouts need for brackets. Hide those keys from the keymaps. */
const ctrlAltCharacters = ViewPlugin.define(({ dom }) => {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey && event.altKey && event.key.length === 1) event.stopPropagation()
  }
  dom.addEventListener('keydown', onKeyDown, true)
  return { destroy: () => dom.removeEventListener('keydown', onKeyDown, true) }
})

const parseTimeoutMs = 1000

/** Indents several pasted lines, such as a hint's code, to fit their place. A whole file keeps its own formatting. */
const indentOnPaste = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.isUserEvent('input.paste')) return transaction
  const changes: ChangeSpec[] = []
  transaction.changes.iterChanges((_oldFrom, _oldTo, from, to, pasted) => {
    if (from === 0 || pasted.lines === 1) return
    // The parser may not have reached these lines yet, and a state only sees its progress after an update.
    ensureSyntaxTree(transaction.state, transaction.newDoc.length, parseTimeoutMs)
    changes.push(indentRange(transaction.state.update().state, from, to - 1))
  })
  return [transaction, { changes, sequential: true }]
})

/** Closes a completion that would change nothing. It never consumes the key, so Enter goes on to start a new line. */
function dismissTypedCompletion(view: EditorView): boolean {
  const { state } = view
  const label = selectedCompletion(state)?.label
  const { head } = state.selection.main
  if (label !== undefined && state.sliceDoc(state.doc.lineAt(head).from, head).endsWith(label)) closeCompletion(view)
  return false
}

/**
 * Creates the CodeMirror extensions for editing one file.
 *
 * @param onChange receives the full text after each change
 */
export function createEditorExtensions(label: string, onChange: (text: string) => void): Extension {
  return [
    Prec.highest(keymap.of([{ key: 'Enter', run: dismissTypedCompletion }])),
    keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab]),
    ctrlAltCharacters,
    indentOnPaste,
    basicSetup,
    javascript({ typescript: true }),
    syntaxHighlighting(highlightStyle),
    EditorView.lineWrapping,
    hangingIndent,
    editorTheme,
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) onChange(update.state.doc.toString())
    }),
  ]
}

export interface TypeProblem extends Span {
  readonly message: string
}

/** Underlines the compile errors or, if there are none, the type errors. */
export function showCompileErrors(
  view: EditorView,
  faults: readonly CompileError[],
  typeErrors: readonly TypeProblem[] = [],
): void {
  const end = view.state.doc.length
  const located = faults.filter(({ line }) => line > 0)
  const errors = located.length > 0 ? located.map(({ at, message }) => ({ from: at, to: at + 1, message })) : typeErrors
  const diagnostics = errors.map(({ from, to, message }) => ({
    from: Math.min(from, end),
    to: Math.min(to, end),
    severity: 'error' as const,
    message,
  }))
  view.dispatch(setDiagnostics(view.state, diagnostics))
}
