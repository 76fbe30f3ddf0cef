import type { ResponsibleCode } from '@peerlab/engine/judging'
import { computed, provide, shallowReactive, watch, type ComputedRef, type Ref } from 'vue'
import type { StepDetail } from '../../../recording/debugger/debug-session.ts'
import type { SourceLine } from '../../../recording/debugger/tracer.ts'
import { hashSource } from '../../../recording/loaded-lab.ts'
import { sourceViewerKey } from '../../../ui/debugger/source-viewer.ts'
import { strings } from '../../../ui/debugger/strings.ts'
import type { LineHighlight, ScrollTarget } from './event-highlights.ts'

export interface EditorControls {
  readonly scrollTo: (target: ScrollTarget) => unknown
  /** Brings the editor into view, if it's hidden behind a tab. */
  readonly open: () => unknown
}

const maxNotesPerLine = 4

/**
 * Connects the debuggers on this page to its editor, and returns the lines to highlight in all files.
 *
 * @param culprit the line to mark while no debugger has selected an event
 */
export function useFollowedEvent(
  source: Readonly<Ref<string>>,
  editor: EditorControls,
  culprit: Readonly<Ref<ResponsibleCode | undefined>>,
): ComputedRef<LineHighlight[]> {
  /** The dashboard and the drawer can each have a debugger open. The editor follows the one that moved last. */
  const selected = shallowReactive(new Set<StepDetail>())
  const followed = computed(() => [...selected].at(-1))
  const sourceHash = computed(() => hashSource(source.value))
  const matches = (detail: StepDetail): boolean => detail.sourceHash === sourceHash.value

  provide(sourceViewerKey, {
    matches,
    follow(detail) {
      selected.add(detail)
      return () => void selected.delete(detail)
    },
    reveal(line) {
      editor.open()
      editor.scrollTo(line)
    },
  })

  const highlights = computed((): LineHighlight[] => {
    if (followed.value && matches(followed.value)) return highlightsOf(followed.value)
    return culprit.value ? [{ ...culprit.value, kind: 'error' }] : []
  })
  watch(
    culprit,
    (mark) => mark && editor.scrollTo({ ...mark, isMethod: mark.kind === 'entry' || mark.kind === 'decision' }),
  )
  watch(followed, () => {
    // A run can play or restart while the student types, and that mustn't scroll the cursor out of view.
    const isTyping = document.activeElement?.closest('.code-editor')
    if (!isTyping && highlights.value[0]) editor.scrollTo(highlights.value[0])
  })
  return highlights
}

/** The most informative line comes first. */
function highlightsOf({ handler, actions, error = '', throwSite }: StepDetail): LineHighlight[] {
  const outputs = new Map<string, { readonly site: SourceLine; readonly notes: string[] }>()
  for (const { site, summary } of actions) {
    if (site === undefined || summary === undefined) continue
    const key = `${site.file}:${site.line}`
    outputs.set(key, { site, notes: [...(outputs.get(key)?.notes ?? []), summary] })
  }
  const highlights = Array.from(outputs.values(), ({ site, notes }): LineHighlight => {
    const omitted = notes.length > maxNotesPerLine ? [strings.andMore(notes.length - maxNotesPerLine)] : []
    return { ...site, kind: 'action', note: [...notes.slice(0, maxNotesPerLine), ...omitted].join(', ') }
  })
  if (throwSite !== undefined) highlights.unshift({ ...throwSite, kind: 'error', note: strings.threw(error) })
  if (handler === undefined) return highlights
  for (let { line } = handler; line <= handler.lastLine; line++)
    highlights.push({ file: handler.file, line, kind: 'handler' })
  return highlights
}
