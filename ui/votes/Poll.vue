<!-- A prepared question that has no correct answer. Next shows the votes. -->
<script setup lang="ts">
import { idInRound } from '../../course/decks/workshops.ts'
import { useSlide } from '../page/host.ts'
import VotePanel from './VotePanel.vue'

const { question = '', options } = defineProps<{
  /** Identifies the votes in a saved session. Defaults to the title, the question, and the options. */
  id?: string
  /** Omit it if the slide's title asks the question. */
  question?: string
  options: readonly string[]
}>()

const { title, frontmatter } = useSlide()
/** The server limits the length of an entry's name. */
const defaultId = [title, question, ...options].join(' ').slice(0, 160)
</script>

<template>
  <VotePanel :asked="{ kind: 'choice', id: idInRound(id ?? defaultId, frontmatter), text: question, options }" />
</template>
