/** Highlights the code that handled the debugger's selected event. */
import { StateEffect, StateField, type Extension, type Text } from '@codemirror/state'
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view'
import type { SourceLine } from '../../../recording/debugger/tracer.ts'
import { unfoldAt } from './section-folds.ts'

export interface LineHighlight extends SourceLine {
  readonly kind: 'handler' | 'action' | 'error'
  /** Shown below the line. */
  readonly note?: string
}

export interface ScrollTarget extends SourceLine {
  /** Puts the line near the top instead of in the middle, so that the method's body is in view. */
  readonly isMethod?: boolean
  /** These lines are unfolded too, because a helper often throws over its caller's argument. */
  readonly callers?: readonly { readonly line: number }[]
}

/** Leaves room for a short doc comment above a method. */
const methodMarginPx = 70

const setHighlights = StateEffect.define<readonly LineHighlight[]>()

const decorations = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(current, { effects, changes, newDoc }) {
    const effect = effects.findLast((each) => each.is(setHighlights))
    return effect === undefined ? current.map(changes) : decorate(effect.value, newDoc)
  },
  provide: (field) => EditorView.decorations.from(field),
})

const theme = EditorView.theme({
  '.cm-event-handler': { '--event-tone': 'var(--tone-good)' },
  '.cm-event-action': { '--event-tone': 'var(--tone-second)' },
  '.cm-event-error': { '--event-tone': 'var(--tone-bad)' },
  '.cm-line.cm-event': {
    backgroundColor: 'color-mix(in srgb, var(--event-tone) 9%, transparent)',
    boxShadow: 'inset 3px 0 var(--event-tone)',
  },
  '.cm-event[data-note]::after': {
    content: 'attr(data-note)',
    display: 'block',
    color: 'var(--event-tone)',
    fontFamily: 'var(--font-text)',
    fontWeight: '700',
    textIndent: '0',
  },
})

export const eventHighlights: Extension = [decorations, theme]

export function showHighlights(view: EditorView, highlights: readonly LineHighlight[]): void {
  view.dispatch({ effects: setHighlights.of(highlights) })
}

/** Leaves the cursor and the focus alone, so that the arrow keys keep stepping through events. */
export function scrollToLine(view: EditorView, { line, isMethod, callers = [] }: ScrollTarget): void {
  const { doc } = view.state
  const { from } = doc.line(Math.min(line, doc.lines))
  const scroll = EditorView.scrollIntoView(from, isMethod ? { y: 'start', yMargin: methodMarginPx } : { y: 'center' })
  const unfolds = [{ line }, ...callers].map((each) => unfoldAt.of(doc.line(Math.min(each.line, doc.lines)).from))
  view.dispatch({ effects: [...unfolds, scroll] })
}

function decorate(highlights: readonly LineHighlight[], doc: Text): DecorationSet {
  const ranges = highlights
    .filter(({ line }) => line <= doc.lines)
    .map(({ line, kind, note }) => {
      const attributes = { class: `cm-event cm-event-${kind}`, ...(note !== undefined && { 'data-note': note }) }
      return Decoration.line({ attributes }).range(doc.line(line).from)
    })
  return Decoration.set(ranges, true)
}
