<!-- A command that wraps before an option, and not at a hyphen. -->
<script setup lang="ts">
defineProps<{ command: string }>()
</script>

<template>
  <span v-for="part of command.split(/(?<= )(?=--)/)" :key="part">{{ part }}</span>
</template>

<style scoped>
span {
  display: inline-block;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
</style>
