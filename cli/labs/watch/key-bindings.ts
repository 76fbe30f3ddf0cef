/** Declares the keys of each screen, and the event that each key sends. */
import { existsSync } from 'node:fs'
import { labPredictions } from '../../grading/lab/lab-data.ts'
import { challengeFor } from '../../grading/challenge.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { goalOf, passesCore } from '../next-step.ts'
import { controlZ, type KeyLabel } from './keys.ts'
import type { ShownPage, ShownSearch, WatchEvent } from './watch-event.ts'
import { isFinished, type WatchView } from './watch-view.ts'
import type { TaskText } from '../../../course/labs/lab-text.ts'
import { hintName } from '../../../course/labs/text/hint.ts'
import { searchTitle } from '../../../course/labs/search-status.ts'

export interface KeyBinding extends KeyLabel {
  readonly event: WatchEvent
}

/** Everything that determines one screen and its keys. */
export interface Frame {
  readonly view: WatchView
  readonly nextLab: Manifest | undefined
  /** The number of the current task's hints that the student has seen, here or in the browser. */
  readonly hintsSeen: number
  /** The number of the hint on the screen. It's undefined until the student asks for one in this task. */
  readonly shownHint: number | undefined
  readonly page: ShownPage | undefined
  /** Defined while the search has the screen. */
  readonly search?: ShownSearch | undefined
  /** False for a pipe or a screen reader, where output accumulates. */
  readonly isLive: boolean
  /** Undefined outside a workshop session. */
  readonly isWaitingForHelp?: boolean | undefined
}

const askKey: KeyBinding = { key: '?', label: 'ask for help', event: { type: 'ask-for-help' } }
const cancelHelpKey: KeyBinding = { key: '?', label: 'cancel help', event: { type: 'cancel-help' } }
const browserKey: KeyBinding = {
  key: 'o',
  label: 'open in browser',
  shortLabel: 'browser',
  event: { type: 'open-browser' },
}
const moreKey: KeyBinding = { key: 'm', label: 'more', event: showPage('more') }
const searchKey: KeyBinding = {
  key: 'f',
  label: 'try to break it',
  shortLabel: 'break it',
  event: { type: 'start-search' },
}
const quitKey: KeyBinding = { key: 'q', label: 'quit', event: { type: 'quit' } }

export function eventForKey(key: string, frame: Frame): WatchEvent | undefined {
  if (key === controlZ) return { type: 'suspend' }
  const bindings = [...pageKeys(frame.page), ...mainKeys(frame), ...(frame.search ? [] : resultKeys(frame.view))]
  return bindings.find((binding) => binding.key === key)?.event
}

export function mainKeys(frame: Frame): KeyBinding[] {
  if (frame.search !== undefined) return searchKeys(frame.search, frame)
  const { manifest, passed, current, failure } = frame.view
  const task = manifest.tasks[current]
  const keys: KeyBinding[] = []
  const text = frame.view.text.tasks[frame.view.current]
  if (text !== undefined && text.hints.length > 0) keys.push(hintKey(text, frame))
  if (frame.isWaitingForHelp !== undefined) keys.push(frame.isWaitingForHelp ? cancelHelpKey : askKey)
  if (frame.nextLab !== undefined && passesCore(manifest, passed)) keys.push(nextLabKey(frame.nextLab))
  if (frame.view.canSearch) keys.push(searchKey)
  // The student guesses during the first task, and can see the outcome from the first stretch task on.
  const isTimeToPredict = current === 0 || (task !== undefined && passesCore(manifest, passed))
  if (isTimeToPredict && labPredictions(manifest.id).length > 0)
    keys.push({ key: 'p', label: 'predictions', shortLabel: 'predict', event: labCommand('predict', manifest.id) })
  keys.push(browserKey)
  if (task !== undefined)
    keys.push({ key: 'd', label: 'debug', event: labCommand('debug', `${manifest.id}/${failure?.task ?? task.id}`) })
  keys.push(moreKey)
  keys.push({ key: 'r', label: 'check again', shortLabel: 'check', event: { type: 'check' } })
  return [...keys, quitKey]
}

/** What else there is to do in a finished lab. */
export function resultKeys(view: WatchView): KeyBinding[] {
  if (!isFinished(view)) return []
  const { manifest, reference } = view
  const { id } = manifest
  const keys: KeyBinding[] = []
  if (view.canSearch) keys.push({ ...searchKey, label: `${searchTitle}: search for a run that the checks missed` })
  const hasPredictions = labPredictions(id).length > 0
  if (hasPredictions)
    keys.push({ key: 'p', label: 'Compare your predictions with your code', event: labCommand('predict', id) })
  if (reference?.postmortem || manifest.assignsSeed) {
    const event = reference?.postmortem ? showPage('postmortem') : labCommand('postmortem', id)
    keys.push({ key: hasPredictions ? 'w' : 'p', label: 'Read what really happened', event })
  } else if (reference?.hasQuiz) {
    keys.push({ key: 'a', label: 'Answer questions about your run', event: labCommand('questions', id) })
  }
  const challenge = challengeFor(id)
  if (challenge !== undefined) {
    const label = `Try the challenge: ${goalOf(challenge)}`
    keys.push({ key: 'c', label, event: { type: 'switch-lab', lab: challenge } })
  }
  // A class's repository has no solutions.
  if (existsSync(foldersOf(id).solution))
    keys.push({ key: 's', label: 'Compare your code with the solution', event: showPage('solution') })
  return keys
}

export function pageKeys(page: ShownPage | undefined): KeyBinding[] {
  if (page === undefined) return []
  return [
    { key: 'm', label: 'next page', shortLabel: 'next', event: showPage(page.topic, page.index + 1) },
    { key: 'b', label: 'previous page', shortLabel: 'back', event: showPage(page.topic, page.index - 1) },
    { key: 'x', label: 'close', event: { type: 'close-pages' } },
    quitKey,
  ]
}

function searchKeys({ status, isOutdated }: ShownSearch, { view, nextLab }: Frame): KeyBinding[] {
  if (status.kind === 'running') return [{ key: 'x', label: 'stop', event: { type: 'stop-search' } }, quitKey]
  const label = status.kind === 'survived' && !isOutdated ? 'try other runs' : 'search again'
  const keys: KeyBinding[] = [{ ...searchKey, label, shortLabel: 'again' }]
  if (status.kind === 'failed') {
    const { task, replay } = status.failure.failure
    // A replay uses the files on disk, so it matches the failure only until the next edit.
    if (replay !== undefined && !isOutdated)
      keys.push(browserKey, { key: 'd', label: 'debug', event: labCommand('debug', `${view.manifest.id}/${task}`) })
    keys.push(moreKey)
  }
  if (nextLab !== undefined) keys.push(nextLabKey(nextLab))
  return [...keys, { key: 'x', label: 'close', event: { type: 'close-search' } }, quitKey]
}

function nextLabKey(lab: Manifest): KeyBinding {
  return { key: 'n', label: 'next lab', event: { type: 'switch-lab', lab } }
}

function hintKey({ id, hints }: TaskText, frame: Frame): KeyBinding {
  const number = nextHintNumber(hints.length, frame)
  const label = number === 0 ? 'task text' : hintName(hints, number - 1)
  const event: WatchEvent = { type: 'show-hint', hint: { task: id, number } }
  return { key: 'h', label: frame.isLive || hints[number - 1]?.isAnswer ? label : 'next hint', event }
}

/** Starts at the first hint that the student hasn't seen, and returns to the task's text after the last one. */
function nextHintNumber(hintCount: number, { shownHint, hintsSeen }: Frame): number {
  if (shownHint === undefined) return hintsSeen < hintCount ? hintsSeen + 1 : 1
  return shownHint < hintCount ? shownHint + 1 : 0
}

function showPage(topic: ShownPage['topic'], index = 0): WatchEvent {
  return { type: 'show-page', page: { topic, index } }
}

function labCommand(name: string, target: string): WatchEvent {
  return { type: 'run-command', args: ['lab', name, target] }
}
