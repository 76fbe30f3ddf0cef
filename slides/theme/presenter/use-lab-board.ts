import { useNav } from '@slidev/client'
import { computed, ref, watch } from 'vue'
import { labBoardsEntry } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../../ui/room/room-state.ts'
import { workshop } from '../../../ui/room/workshop.ts'

/** Decides which lab's board covers the presenter view. On a plan's lab step, it opens once someone has joined. */
export function useLabBoard() {
  const { slides, currentSlideNo } = useNav()
  const labStep = computed(() => {
    const step = workshop?.agenda[Number(slides.value[currentSlideNo.value - 1]?.meta.slide.frontmatter['agenda'])]
    return step !== undefined && 'lab' in step ? step : undefined
  })
  const openLab = ref(labStep.value?.lab)
  watch(currentSlideNo, () => (openLab.value = labStep.value?.lab))

  const boards = computed(() => room.get(labBoardsEntry) ?? [])
  const board = computed(() => boards.value.find(({ lab }) => lab === openLab.value))
  const step = computed(() => {
    if (labStep.value === undefined || labStep.value.lab !== openLab.value) return undefined
    return { slide: currentSlideNo.value, minutes: labStep.value.minutes }
  })
  return { boards, board, step, openLab }
}
