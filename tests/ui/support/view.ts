import type { RunSpec } from '@peerlab/engine'
import { mount } from '@vue/test-utils'
import { ref, type Component } from 'vue'
import { record } from '../../../recording/record.ts'
import { mockSize, mountComposable, pass, settle } from './page.ts'
import { mockFrames } from './viewport.ts'
import { pageWithWorkers } from './workers.ts'

/** Mounts a module's view at slide size by default, with a real player that has finished its first run. */
export async function openView(
  load: () => Promise<{ default: Component }>,
  spec: RunSpec,
  props: object = {},
  width = 1200,
) {
  const { workers } = await pageWithWorkers()
  mockFrames()
  mockSize(width, 500)
  const { usePlayer } = await import('../../../ui/player/use-player.ts')
  const { result: player } = mountComposable(() => usePlayer(spec, ref(true)))
  const page = mount((await load()).default, { props: { player, active: true, ...props } })
  async function finishRun(): Promise<void> {
    await pass(60)
    await workers.at(-1)!.answer({ kind: 'recording', recording: record(player.spec.value) })
  }
  async function seek(ms: number): Promise<void> {
    player.seek(ms)
    await settle()
  }
  await finishRun()
  return { page, player, finishRun, seek, actions: () => player.spec.value.actions?.map(({ input }) => input) ?? [] }
}
