<!-- The first thing on the site: a network that runs, and answers a touch. -->
<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, ref, shallowRef, watch } from 'vue'
import { LivingNetwork } from './living-network.ts'
import { useDarkMode } from './no-slides.ts'
import { strings } from './strings.ts'

/** Virtual ms in a real one: a link of 50 ms takes half a second. */
const pace = 0.1
/** After this many virtual ms nobody waits for the last message any more, and another peer publishes. */
const pause = 700

const box = ref<HTMLElement>()
const canvas = ref<HTMLCanvasElement>()
const network = shallowRef<LivingNetwork>()
const told = ref('')
const hasCrashed = ref(false)
const { isDark } = useDarkMode()
const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches
let wasTouched = false
let frame = 0
let last = 0

function paint(): void {
  const { value: net } = network
  const element = canvas.value
  if (net === undefined || element === undefined) return
  const style = getComputedStyle(element)
  const color = (name: string): string => style.getPropertyValue(name)
  const context = element.getContext('2d')!
  const ratio = element.width / element.clientWidth
  context.setTransform(ratio, 0, 0, ratio, 0, 0)
  context.clearRect(0, 0, element.clientWidth, element.clientHeight)
  context.lineWidth = 1.5
  context.strokeStyle = color('--hairline')
  context.beginPath()
  for (const [a, b] of net.links) {
    context.moveTo(net.peers[a]!.x, net.peers[a]!.y)
    context.lineTo(net.peers[b]!.x, net.peers[b]!.y)
  }
  context.stroke()
  for (const { from, to, sentAt, arrival, isDuplicate } of net.packets) {
    const share = (net.now - sentAt) / (arrival - sentAt)
    const [a, b] = [net.peers[from]!, net.peers[to]!]
    const [x, y] = [a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share]
    context.fillStyle = color(isDuplicate ? '--tone-b' : '--tone-a')
    context.beginPath()
    if (isDuplicate)
      for (const [dx, dy] of [
        [0, -5],
        [5, 0],
        [0, 5],
        [-5, 0],
      ] as const)
        context.lineTo(x + dx, y + dy)
    else context.arc(x, y, 4, 0, 7)
    context.fill()
  }
  for (const [peer, { x, y }] of net.peers.entries()) {
    context.beginPath()
    context.lineWidth = 2.5
    if (!net.isUp(peer)) {
      context.strokeStyle = color('--idle')
      context.moveTo(x - 6, y - 6)
      context.lineTo(x + 6, y + 6)
      context.moveTo(x + 6, y - 6)
      context.lineTo(x - 6, y + 6)
      context.stroke()
      continue
    }
    context.arc(x, y, 9, 0, 7)
    const isInformed = net.informed.has(peer)
    context.fillStyle = color(peer === net.publisher ? '--tone-d' : isInformed ? '--tone-a' : '--paper')
    context.fill()
    context.strokeStyle = color(peer === net.publisher ? '--tone-d' : isInformed ? '--tone-a' : '--idle')
    context.stroke()
    if (peer !== net.publisher) continue
    context.beginPath()
    context.arc(x, y, 16, 0, 7)
    context.stroke()
  }
}

function tell(): void {
  const net = network.value!
  told.value = strings.home.spread(net.informed.size, net.living, net.sent)
}

function move(now: number): void {
  frame = requestAnimationFrame(move)
  const net = network.value!
  // A frame may be older than the moment that asked for it, and a tab that was hidden must not leap.
  net.advance(Math.min(Math.max(now - last, 0), 100) * pace)
  last = now
  if (!wasTouched && net.age > pause) net.touch((net.publisher * 7 + 13) % net.peers.length)
  paint()
  tell()
}

/** Without motion, what happens is there at once. */
function settle(): void {
  if (!isCalm) return
  network.value!.advance(pause)
  paint()
  tell()
}

function touch(peer: number): void {
  wasTouched = true
  network.value!.touch(peer)
  settle()
}

function onPointer(event: PointerEvent): void {
  const { left, top } = canvas.value!.getBoundingClientRect()
  touch(network.value!.nearest({ x: event.clientX - left, y: event.clientY - top }))
}

function publish(): void {
  const net = network.value!
  let peer = (net.publisher * 5 + 3) % net.peers.length
  // Touching a crashed peer would only restart it. The last publisher never crashes, so this loop ends.
  while (!net.isUp(peer)) peer = (peer + 1) % net.peers.length
  touch(peer)
}

function crashOrRepair(): void {
  const net = network.value!
  if (hasCrashed.value) net.repair()
  else net.crashEvery(4)
  hasCrashed.value = !hasCrashed.value
  touch(net.publisher)
}

function begin(): void {
  const { clientWidth: width, clientHeight: height } = box.value!
  const ratio = devicePixelRatio
  canvas.value!.width = width * ratio
  canvas.value!.height = height * ratio
  const net = new LivingNetwork(width, height)
  network.value = net
  hasCrashed.value = false
  net.touch(net.nearest({ x: width / 2, y: height / 2 }))
  settle()
}

/** Its height changes when a phone hides its address bar: that is no other network. */
let width = 0
const sizes = new ResizeObserver(([entry]) => {
  if (entry!.contentRect.width === width) return
  width = entry!.contentRect.width
  begin()
})
const sight = new IntersectionObserver((entries) => {
  cancelAnimationFrame(frame)
  if (!entries.at(-1)!.isIntersecting || isCalm) return
  last = performance.now()
  frame = requestAnimationFrame(move)
})

onMounted(() => {
  width = box.value!.clientWidth
  begin()
  sizes.observe(box.value!)
  sight.observe(box.value!)
})
watch(isDark, paint, { flush: 'post' })
onBeforeUnmount(() => {
  cancelAnimationFrame(frame)
  sizes.disconnect()
  sight.disconnect()
})
const label = computed(() => (hasCrashed.value ? strings.home.repair : strings.home.crash))
</script>

<template>
  <figure>
    <div ref="box" class="box">
      <canvas ref="canvas" role="img" :aria-label="strings.home.network" @pointerdown="onPointer"></canvas>
    </div>
    <figcaption>
      <span class="told">{{ told }}</span>
      <button type="button" class="button" @click="publish">
        {{ strings.home.publish }}
      </button>
      <button type="button" class="button" @click="crashOrRepair">{{ label }}</button>
    </figcaption>
  </figure>
</template>

<style scoped>
figure {
  margin: 0;
}
.box {
  position: relative;
  height: clamp(300px, 52vh, 460px);
}
canvas {
  position: absolute;
  width: 100%;
  height: 100%;
  cursor: pointer;
  touch-action: pan-y;
}
figcaption {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
  align-items: center;
}
.told {
  flex: 1 1 300px;
  font-variant-numeric: tabular-nums;
}
</style>
