import { lockShortcuts, useDrawings, useNav } from '@slidev/client'
import { showInfoDialog } from '@slidev/client/state/index.ts'
import { defineShortcutsSetup } from '@slidev/types'
import { useEventListener } from '@vueuse/core'
import { onScopeDispose } from 'vue'
import { nextStep, previousStep } from '../../../ui/room/clicker.ts'
import { useKeys } from '../../../ui/page/use-keys.ts'
import { releaseFocusForClicker } from '../deck/release-focus-for-clicker.ts'
import { toggleDarkMode } from '../deck/share-dark-mode.ts'

const letterShortcuts = ['toggle_dark', 'toggle_overview', 'goto']
/** The keys that clickers send. Shift with an arrow key still skips a whole slide. */
const nextShortcuts = ['next_space', 'next_right', 'next_down', 'next_page_key']
const previousShortcuts = ['prev_space', 'prev_left', 'prev_up', 'prev_page_key']

/**
 * Replaces Slidev's letter shortcuts, which work only on Latin keyboard layouts and treat Ctrl+D as D. Slidev still
 * handles non-character keys, such as the arrows, but we decide what Next and Previous do.
 */
export default defineShortcutsSetup((slidev, shortcuts) => {
  const deck = useNav()
  const { drawingEnabled } = useDrawings()
  const unlessDrawing = (action: () => void) => (): void => {
    if (!drawingEnabled.value) action()
  }
  useKeys({
    d: unlessDrawing(() => (deck.isPresenter.value ? toggleDarkMode() : slidev.toggleDark())),
    f: toggleFullscreen,
    g: unlessDrawing(slidev.showGotoDialog),
    o: unlessDrawing(slidev.toggleOverview),
    '`': unlessDrawing(slidev.toggleOverview),
    p: slidev.toggleDrawing,
    Escape: () => (showInfoDialog.value = false),
  })
  suppressSlidevShortcuts()
  releaseFocusForClicker()
  const kept = shortcuts.flatMap((shortcut) => {
    const { name = '' } = shortcut
    if (nextShortcuts.includes(name)) return [{ ...shortcut, fn: () => void nextStep(deck).run() }]
    if (previousShortcuts.includes(name)) return [{ ...shortcut, fn: () => void previousStep(deck).run() }]
    return letterShortcuts.includes(name) ? [] : [shortcut]
  })
  return [
    ...kept,
    { name: 'first_slide', key: 'home', fn: slidev.goFirst },
    { name: 'last_slide', key: 'end', fn: slidev.goLast },
  ]
})

/**
 * Disables Slidev's shortcuts when the user types a character, holds Ctrl, Cmd, or Alt, or operates a slider or a dropdown,
 * until they press any other key.
 */
function suppressSlidevShortcuts(): void {
  let unlock: (() => void) | undefined
  const onKey = ({ key, repeat, ctrlKey, metaKey, altKey, target }: KeyboardEvent): void => {
    if (repeat) return
    const changesValue =
      /^(?:Arrow|Home|End)/.test(key) && target instanceof Element && target.matches('select, [role=slider]')
    if (ctrlKey || metaKey || altKey || changesValue || (key.length === 1 && key !== ' ')) {
      unlock ??= lockShortcuts()
    } else {
      unlock?.()
      unlock = undefined
    }
  }
  useEventListener('keydown', onKey, { capture: true })
  onScopeDispose(() => unlock?.())
}

function toggleFullscreen(): void {
  const change = document.fullscreenElement === null ? document.body.requestFullscreen?.() : document.exitFullscreen()
  // The browser may deny the request, for example in an iframe.
  change?.catch(() => {})
}
