/**
 * The changes to Slidev 53's client for which it has no extension point. Check each one when you upgrade Slidev.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'

interface Patch {
  /** Paths relative to `@slidev/client`. */
  readonly files: readonly string[]
  readonly reason: string
  readonly replacements: readonly (readonly [before: string | RegExp, after: string])[]
}

/** The number of slides to keep mounted on each side of the current one. */
const mountRadius = 4

const specifierOf = (file: string): string =>
  JSON.stringify(join(fileURLToPath(import.meta.url), '../../../slides/theme/deck', file).replaceAll('\\', '/'))

const importIsServed = `import { isServed } from ${specifierOf('../../../ui/room/served.ts')}`
const importLinkWithSelection = `import { linkWithSelection } from ${specifierOf('choose-slides.ts')}`

const notSaved = "Peerlab doesn't save code that you type on a slide.\nCopy it into the file with your text editor."

/** The dev server refuses to save, which Slidev's editors wouldn't show. So every deck gets these patches. */
const editorPatches: readonly Patch[] = [
  {
    files: ['internals/NavControls.vue', 'pages/play.vue', 'pages/presenter.vue', 'composables/useDragElements.ts'],
    reason: 'A deck can turn on the side editor and dragging.',
    replacements: [[/__SLIDEV_FEATURE_EDITOR__/g, 'false']],
  },
  {
    files: ['internals/ContextMenu.vue', 'setup/context-menu.ts', 'pages/presenter.vue'],
    reason: 'Even with `editor: false`, these offer editors, and a button that rewrites the deck.',
    replacements: [[/(?<=v-if="|show: )__DEV__/g, 'false']],
  },
  { files: ['pages/overview.vue'], reason: 'The page edits notes.', replacements: [[/NoteEditable/g, 'NoteStatic']] },
  { files: ['setup/routes.ts'], reason: '/notes-edit edits notes.', replacements: [['notes-edit.vue', 'notes.vue']] },
  {
    files: ['pages/notes.vue'],
    reason: 'The page links to the notes editor.',
    replacements: [['<IconButton title="Edit notes"', '<IconButton v-if="false" title="Edit notes"']],
  },
  {
    files: ['../addon-monaco/components/Monaco.vue'],
    reason: 'Ctrl+S in a {monaco-write} block would seem to save.',
    replacements: [["import.meta.hot.send('slidev:monaco-write'", `alert(${JSON.stringify(notSaved)}`]],
  },
  {
    files: ['state/storage.ts'],
    reason: 'If the side editor was left open, Slidev would keep the toolbar up and ignore clicks in the margin.',
    replacements: [[/useLocalStorage\('slidev-show-editor'.*/g, 'ref(false)']],
  },
]

export const patches: readonly Patch[] = [
  ...editorPatches,
  {
    files: ['internals/Goto.vue', 'internals/NavControls.vue', 'internals/QuickOverview.vue', 'pages/play.vue'],
    reason: "Slidev's controls must take the clicker's steps, and mustn't show a participant the slides to come.",
    replacements: [["'../composables/useNav'", specifierOf('clicker-nav.ts')]],
  },
  {
    files: ['pages/play.vue'],
    reason: 'Slidev turns the slide when a finger drags a slider, pinches, or merely lands in the margin.',
    replacements: [
      ["'../composables/useSwipeControls'", specifierOf('touch-controls.ts')],
      ['if (e.button === 0 &&', "if ((e as PointerEvent).pointerType !== 'touch' && e.button === 0 &&"],
    ],
  },
  {
    files: ['pages/play.vue'],
    reason: "Slidev's global layers lie on top of the slide, but the captions need room beside it.",
    replacements: [
      ['import Controls', `import SlideCaptions from ${specifierOf('../captions/SlideCaptions.vue')}\nimport Controls`],
      ['<SideEditor v-if', '<SlideCaptions /><SideEditor v-if'],
    ],
  },
  {
    files: ['internals/Goto.vue', 'builtin/TocList.vue'],
    reason: "Slidev's titles are numbered as in the whole course, and a plan's own slides have none.",
    replacements: [["'#slidev/title-renderer'", specifierOf('SlideTitle.vue')]],
  },
  {
    files: ['internals/Goto.vue'],
    reason: "Go to searches only a title's first 30 characters, and mixes up slides that are copies of one template.",
    replacements: [
      ['threshold: 0.3,', 'threshold: 0.2, ignoreLocation: true,'],
      [':key="item.id"', ':key="item.no"'],
    ],
  },
  {
    files: ['internals/NavControls.vue'],
    reason: "A Peerlab server replaces Slidev's sync, so the sync menu would have no effect.",
    replacements: [
      ['import SyncControls', `${importIsServed}\nimport SyncControls`],
      ['<SyncControls v-if="', '<SyncControls v-if="(__DEV__ || !isServed) && '],
    ],
  },
  {
    files: ['setup/root.ts'],
    reason:
      'Slidev syncs self-paced tabs, and even with its sync off, the laser pointer restores the last shared slide.',
    replacements: [
      ['import setups', `import { useSyncDirections } from ${specifierOf('use-sync-directions.ts')}\nimport setups`],
      ["syncDirections } from '../state'", "syncDirections as chosenDirections } from '../state'"],
      ['setupRoot() {', 'setupRoot() {\n  const syncDirections = useSyncDirections(chosenDirections)'],
    ],
  },
  {
    files: ['pages/presenter/print.vue'],
    reason: "The printed notes have the course's title instead of the plan's, and misorder right-to-left titles.",
    replacements: [
      [
        'import NoteDisplay',
        `import { workshop } from ${specifierOf('../../../ui/room/workshop.ts')}\nimport NoteDisplay`,
      ],
      [
        'import { useHead }',
        `import { isolate } from ${specifierOf('../../../shared/text-direction.ts')}\nimport { useHead }`,
      ],
      ['{{ configs.title }}', '{{ isolate(workshop?.title ?? configs.title) }}'],
      ['{{ slide?.title }}', "{{ isolate(slide?.title ?? '') }}"],
    ],
  },
  {
    files: ['pages/notes.vue'],
    reason: "The page doesn't follow an author's saves.",
    replacements: [
      ['import Modal', "import { useDynamicSlideInfo } from '../composables/useSlideInfo'\nimport Modal"],
      ['sharedState.page)', 'sharedState.page || 1)'], // It's 0 until a window shows a slide.
      ['const showHelp', 'const { info } = useDynamicSlideInfo(pageNo)\nconst showHelp'],
      [/currentRoute\?\.meta\.slide\.note/g, 'info?.note'],
    ],
  },
  {
    files: ['composables/useSlideInfo.ts'],
    reason: 'If an author saves while a page is loading, its notes miss that save, and can stop following later ones.',
    replacements: [
      ['import { getSlide }', `import { followSaves } from ${specifierOf('follow-saves.ts')}\nimport { getSlide }`],
      [/info,(?=\s+update,)/, 'info: followSaves(no, info),'],
    ],
  },
  {
    files: ['logic/dark.ts', 'state/storage.ts'],
    reason: 'Slidev works without localStorage, but shows a blank page if the browser blocks access to it.',
    replacements: [['import {', "try { localStorage.getItem('') } catch { delete window.localStorage }\nimport {"]],
  },
  {
    files: ['../addon-drawing/client/useDrawings.ts'],
    reason: "Slidev's windows share the pen through localStorage, which puts the presenter's toolbar on the projector.",
    replacements: [
      ["useLocalStorage('slidev-drawing-enabled', false)", 'ref(false)'],
      ["useLocalStorage('slidev-drawing-pinned', false)", 'ref(false)'],
    ],
  },
  {
    files: ['../addon-drawing/global-top.vue'],
    reason: "Our presenter view has its own place for the pen's toolbar.",
    replacements: [['<DrawingControls v-if="', '<DrawingControls v-if="!$nav.isPresenter && ']],
  },
  {
    files: ['composables/useWakeLock.ts'],
    reason: 'Browsers refuse a wake lock in a frame or on a low battery, which Slidev reports as an uncaught error.',
    replacements: [["request('screen')", "request('screen').catch(() => {})"]],
  },
  {
    files: ['internals/PrintSlideClick.vue'],
    reason: 'Slides rely on the "print" value of $renderContext, which Slidev defines but never sets.',
    replacements: [['<SlideWrapper', '<SlideWrapper render-context="print"']],
  },
  {
    files: ['internals/PrintSlide.vue'],
    reason: "A quiz or a demo may need several pages in a PDF, but Slidev prints either every slide's clicks or none.",
    replacements: [
      ['import PrintSlideClick', `import PrintedPages from ${specifierOf('PrintedPages.vue')}\nimport PrintSlideClick`],
      ['import { useFixedNav', "import { useNav as useDeck } from '../composables/useNav'\nimport { useFixedNav"],
      ['const { route }', 'const withClicks = useDeck().isPrintWithClicks\nconst { route }'],
      [
        '</script>',
        'const clicksOf = (i) => (i ? createFixedClicks(route, withClicks.value ? 0 : Infinity) : clicks0)\n</script>',
      ],
      ['<PrintSlideClick', '<PrintedPages v-slot="{ clicks }" v-bind="{ withClicks, clicksOf }"><PrintSlideClick'],
      [/clicks0\)"\s+\/>/, 'clicks)" /></PrintedPages>'],
    ],
  },
  {
    files: ['internals/SlidesShow.vue'],
    reason: 'Slidev mounts every slide and never unmounts any, which makes a course of hundreds of slides stutter.',
    replacements: [
      [
        'function preloadRoute(',
        `const isNear = (route: SlideRoute) => Math.abs(route.no - currentSlideRoute.value.no) <= ${mountRadius}\n\nfunction preloadRoute(`,
      ],
      ['routes.forEach(preloadRoute)', 'routes.filter(isNear).forEach(preloadRoute)'],
      ['r.meta?.__preloaded ||', '(r.meta?.__preloaded && isNear(r)) ||'],
    ],
  },
  {
    files: ['internals/QuickOverview.vue', 'pages/overview.vue'],
    reason: 'All thumbnails would mount at once, with empty demos and the answers to later predictions.',
    replacements: [
      ['import IconButton', `import SlideThumbnail from ${specifierOf('SlideThumbnail.vue')}\nimport IconButton`],
      [/<SlideWrapper/g, '<WhenSeen><SlideThumbnail :no="route.no"><SlideWrapper'],
      [/<\/SlideContainer>/g, '</SlideThumbnail></WhenSeen></SlideContainer>'],
    ],
  },
  {
    files: ['internals/QuickOverview.vue'],
    reason:
      'In the slide grid, Up and Down miscount the columns, and the slides after the current one are out of view.',
    replacements: [
      ["block: 'nearest'", "block: 'center'"],
      ['.value) / (cardWidth.value + gap.value)', '.value + gap.value) / (cardWidth.value + gap.value)'],
    ],
  },
  {
    files: ['internals/QuickOverview.vue'],
    reason: "The slide grid would show a participant the current quiz's answer.",
    replacements: [
      ['import SlideWrapper', `import { clickLimitOf } from ${specifierOf('clicker-nav.ts')}\nimport SlideWrapper`],
      [/\(route, CLICKS_MAX\)/g, '(route, clickLimitOf(route.no) ?? CLICKS_MAX)'],
    ],
  },
  {
    files: ['internals/QuickOverview.vue'],
    reason: 'The link to /overview drops the plan, and only a presenter can open that page.',
    replacements: [
      ["import { pathPrefix } from '../env'", importLinkWithSelection],
      [':href="`${pathPrefix}overview`"', `:href="linkWithSelection('/overview')"`],
      ['v-if="__SLIDEV_FEATURE_PRESENTER__"', 'v-if="nav.isPresenter.value || nav.isPresenterAvailable.value"'],
    ],
  },
  {
    files: ['pages/overview.vue'],
    reason: 'Opening a slide from /overview drops the plan, which would switch the audience to the whole course.',
    replacements: [
      ['import ClicksSlider', `${importLinkWithSelection}\nimport ClicksSlider`],
      ['a.href = pathPrefix + path.slice(1)', 'a.href = linkWithSelection(path)'],
    ],
  },
  {
    files: ['pages/overview.vue'],
    reason: "The page opens our copy of an author's deck in their editor, and counts no words in a build.",
    replacements: [
      ['__DEV__ && route.meta?.slide', "__DEV__ && !route.meta.slide.filepath.includes('.peerlab')"],
      ["slide?.note || ''", "slide?.noteHTML?.replace(/<[^>]*>/g, ' ') ?? ''"],
    ],
  },
]

/** Applies the patches, and fails the build if a change in Slidev keeps one from applying. */
export const slidevPatchesPlugin = {
  name: 'peerlab:slidev-patches',
  enforce: 'pre' as const,
  transform(code: string, id: string): string | undefined {
    const matching = patchesFor(id, patches)
    return matching.length === 0 ? undefined : matching.reduce((text, patch) => applyPatch(text, patch, id), code)
  },
}

/** For a deck with its own design, which may use any version of Slidev. A patch that doesn't apply is skipped. */
export function removeEditors(code: string, path: string): string {
  const replacements = patchesFor(path.replaceAll('\\', '/'), editorPatches).flatMap((patch) => patch.replacements)
  return replacements.reduce((text, [before, after]) => text.replace(before, () => after), code)
}

/** Throws the error that a build would, given the directory of `@slidev/client`. */
export function assertPatchesApply(clientDir: string): void {
  for (const file of new Set(patches.flatMap(({ files }) => files))) {
    const path = join(clientDir, file)
    if (existsSync(path)) slidevPatchesPlugin.transform(readFileSync(path, 'utf8'), posix.join('/@slidev/client', file))
  }
}

function patchesFor(id: string, list: readonly Patch[]): readonly Patch[] {
  const [, file = ''] = /.*\/@slidev\/([^?]+)(?:\?v=\w+)?$/.exec(id) ?? []
  return list.filter(({ files }) => files.some((each) => posix.join('client', each) === file))
}

function applyPatch(code: string, { reason, replacements }: Patch, id: string): string {
  return replacements.reduce((text, [before, after]) => {
    const patched = text.replace(before, () => after)
    if (patched !== text) return patched
    throw new Error(`Couldn't find "${before}" in ${id}.\nUpdate slidev-patches.ts if this still holds: ${reason}`)
  }, code)
}
