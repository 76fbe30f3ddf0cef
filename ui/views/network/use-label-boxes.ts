import { useMutationObserver } from '@vueuse/core'
import { shallowRef, watch, type Ref } from 'vue'
import type { Box } from './place-tags.ts'

/** Follows the SVG labels inside an element, in its own unscaled pixels. It measures nothing while there's no element. */
export function useLabelBoxes(picture: Readonly<Ref<HTMLElement | undefined>>): Readonly<Ref<readonly Box[]>> {
  const boxes = shallowRef<readonly Box[]>([])

  function measure(): void {
    if (picture.value === undefined) return
    const origin = picture.value.getBoundingClientRect()
    const scale = origin.width / picture.value.offsetWidth
    const measured = Array.from(picture.value.querySelectorAll('text'), (label) => {
      const { left, top, width, height } = label.getBoundingClientRect()
      return {
        left: (left - origin.left) / scale,
        top: (top - origin.top) / scale,
        width: width / scale,
        height: height / scale,
      }
    })
    // Moving a tag is a mutation too.
    if (JSON.stringify(measured) !== JSON.stringify(boxes.value)) boxes.value = measured
  }

  watch(picture, measure)
  useMutationObserver(picture, measure, { subtree: true, childList: true, characterData: true, attributes: true })
  return boxes
}
