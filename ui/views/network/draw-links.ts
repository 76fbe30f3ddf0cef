import type { Tone } from '@peerlab/engine'
import { toneName } from '../../../recording/tones.ts'
import type { Scene } from './scene.ts'

/**
 * Draws the connections that nodes opened during the run. A dashed line means that one end has crashed and the other
 * hasn't noticed yet. Dotted lines lead to peers that the selected node knows about but isn't connected to.
 */
export function drawLinks(context: CanvasRenderingContext2D, scene: Scene): void {
  const { recording, scenario, time, places, scale, palette, selected } = scene
  const { connected, known, data } = recording
  if (connected === undefined) return
  const { x, y } = places
  const states = recording.statesAt(time)
  const toneOf = (node: number): Tone => toneName(scenario.states[states[node]!]?.tone ?? 'good')
  const line = (from: number, to: number, width: number, dash: readonly number[]): void => {
    context.lineWidth = width * scale
    context.setLineDash(dash.map((length) => length * scale))
    context.beginPath()
    context.moveTo(x[from]! * scale, y[from]! * scale)
    context.lineTo(x[to]! * scale, y[to]! * scale)
    context.stroke()
  }
  context.strokeStyle = palette.ink
  for (const peer of selected === undefined ? [] : (known?.at(selected, time) ?? [])) {
    if (peer >= 0 && !connected.at(selected!, time).includes(peer)) line(selected!, peer, 1.6, [2, 7])
  }
  for (let node = 0; node < data.size; node++) {
    for (const peer of connected.at(node, time)) {
      if (peer < 0 || (peer < node && connected.at(peer, time).includes(node))) continue
      const tones = [toneOf(node), toneOf(peer)]
      // A link to an attacker or a special node is drawn in that node's color, because viewers look for those links.
      const tone = (['dead', 'bad', 'special'] as const).find((each) => tones.includes(each)) ?? 'good'
      const isSelected = node === selected || peer === selected
      context.strokeStyle = isSelected ? palette.ink : palette.tones[tone]
      context.globalAlpha = isSelected ? 1 : tone === 'special' ? 0.3 : 0.5
      line(node, peer, isSelected ? 3 : 1.6, tone === 'dead' ? [6, 6] : [])
    }
  }
  context.globalAlpha = 1
  context.setLineDash([])
}
