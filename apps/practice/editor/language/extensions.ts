/** Connects CodeMirror's completion, hover tooltips, and parameter help to the language service. */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import type { EditorState, Extension } from '@codemirror/state'
import { EditorView, hoverTooltip, tooltips, type Rect } from '@codemirror/view'
import { languageClient } from './client.ts'
import { placeDocs } from './place-docs.ts'
import { parameterHelp } from './parameter-help.ts'
import type { Cursor, SymbolDocs } from './service.ts'

/** Maps TypeScript's completion kinds to CodeMirror's icon names, where the two differ. */
const icons: Readonly<Record<string, string>> = {
  alias: 'variable',
  const: 'constant',
  getter: 'property',
  let: 'variable',
  'local function': 'function',
  parameter: 'variable',
  var: 'variable',
}

const identifier = /#?[\p{ID_Continue}$]*$/u

const docsTheme = EditorView.theme({
  '.cm-tooltip': { maxWidth: 'min(560px, 94vw)' },
  '.cm-tooltip.cm-completionInfo': { display: 'flex', padding: '0' },
  '.cm-docs': { maxHeight: '260px', overflow: 'auto', padding: '6px 10px', fontFamily: 'var(--font-text)' },
  '.cm-docs pre': { margin: '0', overflowWrap: 'anywhere', whiteSpace: 'pre-wrap' },
  '.cm-parameters b': { color: 'var(--tone-good)' },
  '.cm-docs p': { margin: '6px 0 0', whiteSpace: 'pre-line' },
})

/** @param cursorAt describes a position in the editor to the language service */
export function languageExtensions(cursorAt: (state: EditorState, at: number) => Cursor): Extension {
  async function complete(context: CompletionContext): Promise<CompletionResult | null> {
    const line = context.state.doc.lineAt(context.pos)
    const before = context.state.sliceDoc(Math.max(line.from, context.pos - 200), context.pos)
    if (!context.explicit && !/[\p{ID_Continue}$#.'"]$/u.test(before)) return null
    const cursor = cursorAt(context.state, context.pos)
    const suggestions = await languageClient.ask('suggestions', cursor)
    if (!suggestions?.length) return null
    // When completing a string such as 'punch-sync', replace the text starting at the opening quote.
    const word = suggestions[0]!.kind === 'string' ? /[^'"`]*$/ : identifier
    return {
      from: context.pos - word.exec(before)![0].length,
      validFor: /^#?[\w$]+$/,
      options: suggestions.map(({ label, kind, rank }) => ({
        label,
        type: icons[kind] ?? kind,
        boost: -rank,
        info: async () => {
          const docs = await languageClient.ask('suggestionDocs', { ...cursor, label })
          return docs === undefined ? null : renderDocs(docs)
        },
      })),
    }
  }

  const hover = hoverTooltip(
    async ({ state }, at) => {
      const docs = await languageClient.ask('hover', cursorAt(state, at))
      if (docs === undefined) return null
      return { pos: docs.from, end: docs.to, above: true, create: () => ({ dom: renderDocs(docs) }) }
    },
    { hideOnChange: true },
  )
  const parameters = parameterHelp((state, at) => languageClient.ask('callHelp', cursorAt(state, at)))
  // The editor's panel would clip any tooltips that are rendered inside it.
  return [
    autocompletion({ override: [complete], positionInfo }),
    hover,
    parameters,
    tooltips({ parent: document.body }),
    docsTheme,
  ]
}

function positionInfo(view: EditorView, list: Rect, _option: Rect, _docs: Rect, space: Rect): { style: string } {
  const cursor = view.coordsAtPos(view.state.selection.main.head)
  return { style: placeDocs(list, cursor !== null && list.top < cursor.top, space) }
}

function renderDocs({ signature, text }: SymbolDocs): HTMLElement {
  const element = (tag: string, ...children: (Node | string)[]): HTMLElement => {
    const created = document.createElement(tag)
    created.append(...children)
    return created
  }
  const docs = element('div', element('pre', signature))
  docs.className = 'cm-docs'
  const parts = text.split('`').map((part, index) => (index % 2 === 1 ? element('code', part) : part))
  if (text.trim() !== '') docs.append(element('p', ...parts))
  return docs
}
