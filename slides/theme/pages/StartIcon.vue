<!-- The drawing above each column of the start page. -->
<script setup lang="ts">
defineProps<{ name: 'present' | 'read' | 'practice' }>()
</script>

<template>
  <svg viewBox="0 0 104 88" aria-hidden="true">
    <template v-if="name === 'present'">
      <rect class="sheet" x="2" y="2" width="100" height="66" rx="8" />
      <path class="sheet" d="M52 68v16M33 84h38" />
      <path class="links" d="M52 35 32 18M52 35 64 15M52 35 82 33 72 54M52 35 42 55 21 40" />
      <path class="peers" d="M32 18h0M64 15h0M82 33h0M72 54h0M42 55h0M21 40h0" />
      <circle class="publisher" cx="52" cy="35" r="8" />
    </template>
    <template v-else-if="name === 'read'">
      <path class="sheet" d="M52 13Q28 2 2 8v66q26-5 50 7 24-12 50-7V8Q76 2 52 13v68" />
      <path class="prose" d="m13 24 27 2M13 36l27 2M13 48l27 2M13 60l27 2" />
      <path class="links" d="M77 28 66 57l24-5z" />
      <path class="peers" d="M77 28h0M66 57h0M90 52h0" />
    </template>
    <template v-else>
      <rect class="sheet" x="2" y="7" width="100" height="72" rx="8" />
      <path class="prose" d="M42 23h31M27 50h22M16 63h10" />
      <path class="prose keyword" d="M16 23h17" />
      <path class="prose call" d="M27 37h35" />
      <circle class="passed" cx="80" cy="58" r="13" />
      <path class="tick" d="m74 58 4 5 8-10" />
    </template>
  </svg>
</template>

<style scoped>
svg {
  display: block;
  width: 4.3em;
  fill: none;
  stroke-linecap: round;
  stroke-linejoin: round;
  stroke-width: 3;
}
.sheet {
  fill: var(--panel);
  stroke: var(--ink);
}
.links {
  stroke: var(--tone-good);
  stroke-width: 2;
}
.peers {
  stroke: var(--tone-good);
  stroke-width: 9;
}
.publisher {
  fill: var(--tone-special);
  stroke: var(--panel);
}
.prose {
  stroke: var(--hairline);
  stroke-width: 4.5;
}
.keyword {
  stroke: var(--tone-special);
}
.call {
  stroke: var(--tone-good);
}
.passed {
  fill: var(--tone-good);
}
.tick {
  stroke: var(--panel);
}
</style>
