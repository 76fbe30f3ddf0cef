import { findScenario, isIncident, readLink, scenarios, type RunLink } from '@peerlab/engine'
import { computed, ref, shallowRef } from 'vue'
import { opensDebugger } from '../../../ui/debugger/opens-debugger.ts'
import { findLabFor } from '../../../ui/labs/labs.ts'
import { loadServedScenario, scenarioLoadError } from '../../../ui/player/custom-scenarios.ts'
import { loadTrace } from '../../../ui/player/load-trace.ts'
import { strings } from '../../../ui/player/strings.ts'
import { isServed } from '../../../ui/room/served.ts'
import type { Player } from '../../../ui/player/use-player.ts'

/** Tracks the open run, and whether the player, the debugger, or the dashboard shows it. */
export function usePlayground(player: () => Player | undefined) {
  /** The URL selects either a scenario (`/playground/gossip`) or a specific run (`/playground/gossip?seed=7`). */
  const scenario = ref('gossip')
  const link = shallowRef<RunLink>()
  const linkText = ref('')
  const problem = ref<string>()
  /** An error or a notice about the files that the user dropped. */
  const remark = ref<string>()
  /** Incremented to remount the demo, so that no state carries over from the previous run. */
  const demoKey = ref(0)
  /** The run to show in the debugger, which replaces the player while it's open. */
  const debugged = shallowRef<RunLink>()

  /** An incident's dashboard also replaces the player. */
  const showsDashboard = ref(false)
  const hasDashboard = computed(
    () => isReady.value && scenarios.filter(isIncident).some(({ id }) => id === scenario.value),
  )
  /** Only a Peerlab server can read the student's files. */
  const dashboardLab = computed(() => link.value?.spec.lab ?? (isServed ? findLabFor(scenario.value) : undefined))

  function openLink(address: string): void {
    linkText.value = address
    try {
      const parsed = readLink(address)
      problem.value = undefined
      // A link with a fingerprint was copied from the player, so it opens there.
      showsDashboard.value = isIncident(findScenario(parsed.spec.scenario)) && parsed.fingerprint === undefined
      debugged.value = opensDebugger(parsed) && !showsDashboard.value ? parsed : undefined
      remark.value = debugged.value === undefined ? parsed.failure : undefined
      link.value = parsed
      scenario.value = parsed.spec.scenario
      demoKey.value++
    } catch (error) {
      problem.value = scenarioLoadError ?? (error instanceof Error ? error.message : String(error))
    }
  }

  function selectScenario(id: string): void {
    scenario.value = id
    debugged.value = undefined
    link.value = undefined
    showsDashboard.value = false
    problem.value = undefined
    remark.value = undefined
    demoKey.value++
  }

  /** Opens trace files from a real network. See `peerlab trace`. */
  async function openFiles(files: readonly File[]): Promise<void> {
    if (files.length === 0) return
    remark.value = strings.readingTrace
    try {
      const { id, remarks } = await loadTrace(files)
      selectScenario(id)
      remark.value = remarks.length === 0 ? undefined : `${remarks.join('. ')}.`
    } catch (error) {
      remark.value = strings.unreadableTrace(error instanceof Error ? error.message : String(error))
    }
  }

  /** True once we've finished loading the server's custom scenario, if it has one. */
  const isReady = ref(false)
  void loadServedScenario().then(() => (isReady.value = true))

  function debugRun(): void {
    const { spec, playhead } = player()!
    if (spec.value !== link.value?.spec || link.value.failure === undefined)
      link.value = { spec: spec.value, playhead: playhead.value || undefined }
    debugged.value = link.value
  }

  function toggleDashboard(): void {
    const spec = player()?.spec.value
    if (spec !== undefined) link.value = { spec }
    debugged.value = undefined
    showsDashboard.value = !showsDashboard.value
  }

  return {
    scenario,
    link,
    linkText,
    problem,
    remark,
    demoKey,
    debugged,
    showsDashboard,
    hasDashboard,
    dashboardLab,
    openLink,
    selectScenario,
    openFiles,
    isReady,
    debugRun,
    toggleDashboard,
  }
}
