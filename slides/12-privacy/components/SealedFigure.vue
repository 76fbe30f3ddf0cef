<!-- An encrypted message drawn as a sealed envelope, with its metadata on the outside. -->
<script setup lang="ts">
/** `isCover` sizes the figure for the cover slide. */
const { isCover = false } = defineProps<{ isCover?: boolean }>()

const metadata = [
  { name: 'from', value: '203.0.113.7' },
  { name: 'to', value: '198.51.100.20' },
  { name: 'at', value: '20:14:07' },
  { name: 'size', value: '1,432 bytes' },
]
</script>

<template>
  <svg
    class="figure"
    :class="{ 'cover-figure': isCover }"
    width="580"
    height="470"
    viewBox="0 0 580 470"
    role="img"
    aria-label="A sealed envelope that shows the sender’s address, the recipient’s address, the time, and the size."
  >
    <rect class="envelope" x="3" y="60" width="574" height="340" rx="10" />
    <path class="flap" d="M6 68 290 222 574 68" />
    <circle class="fill-bad" cx="290" cy="222" r="34" />
    <path class="lock" d="M278 220v-10a12 12 0 0 1 24 0v10M274 220h32v20h-32z" />
    <g
      v-for="({ name, value }, i) of metadata"
      :key="name"
      :transform="`translate(${22 + (i % 2) * 275} ${306 + Math.floor(i / 2) * 56})`"
    >
      <text class="soft-text">{{ name }}</text>
      <text class="mono-text" x="62">{{ value }}</text>
    </g>
  </svg>
</template>

<style scoped>
.cover-figure {
  position: absolute;
  top: 140px;
  right: 50px;
  width: 560px;
}
.envelope {
  fill: var(--panel);
  stroke: var(--ink);
  stroke-width: 3.5;
}
.flap {
  fill: none;
  stroke: var(--idle);
  stroke-width: 3;
}
.lock {
  fill: none;
  stroke: var(--panel);
  stroke-width: 4;
}
.figure text {
  font-size: 25px;
}
</style>
