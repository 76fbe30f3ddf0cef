<!-- A command for the audience to type. The slot explains what it does. -->
<script setup lang="ts">
defineProps<{ step?: number; line: string }>()
</script>

<template>
  <div class="terminal-command">
    <span v-if="step !== undefined" class="command-step">{{ step }}</span>
    <div>
      <code class="command-line">{{ line }}</code>
      <div class="command-effect"><slot /></div>
    </div>
    <slot name="aside" />
  </div>
</template>

<style scoped>
.terminal-command {
  display: flex;
  gap: 12px;
  margin-top: 24px;
  padding: 30px 36px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
}

.command-step {
  flex: 0 0 44px;
  color: var(--soft);
  font-family: var(--font-heading);
  font-size: 40px;
  font-weight: 700;
  line-height: 50px;
}

.command-line {
  display: block;
  color: var(--tone-good);
  font-size: var(--command-size, 40px);
  font-weight: 600;
  line-height: 50px;
}

.command-effect {
  margin-top: 8px;
  font-size: 24px;
}

.command-effect :deep(p) {
  margin: 0;
}
</style>
