<!-- A command that wraps before an option, and not at a hyphen. -->
<script setup lang="ts">
defineProps<{ command: string }>()
</script>

<template>
  <template v-for="(part, i) of command.split(/ (?=--)/)" :key="part"
    >{{ i > 0 ? ' ' : '' }}<span>{{ part }}</span></template
  >
</template>

<style scoped>
span {
  display: inline-block;
  overflow-wrap: anywhere;
}
</style>
