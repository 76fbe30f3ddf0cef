import { useEventListener, useResizeObserver } from '@vueuse/core'
import { shallowRef, watch, type Ref } from 'vue'

export interface Font {
  /** The font size in pixels. */
  readonly em: number
  /** Each returns the width of one line of text in ems. */
  readonly regular: (text: string) => number
  readonly bold: (text: string) => number
  readonly heading: (text: string) => number
}

const estimate = (text: string): number => 0.58 * text.length

/** Measures text in an element's fonts. It uses estimates until the element is mounted, as on a prerendered page. */
export function useFont(element: Readonly<Ref<Element | null | undefined>>): Readonly<Ref<Font>> {
  const font = shallowRef<Font>({ em: 16, regular: estimate, bold: estimate, heading: estimate })
  function update(): void {
    if (!element.value) return
    const style = getComputedStyle(element.value)
    font.value = {
      em: Number.parseFloat(style.fontSize) || font.value.em,
      regular: measureIn(400, style.fontFamily),
      bold: measureIn(700, style.fontFamily),
      heading: measureIn(700, style.getPropertyValue('--font-heading') || style.fontFamily),
    }
  }
  watch(element, update, { flush: 'post' })
  useResizeObserver(element as Ref<HTMLElement>, update)
  // A web font loads one script at a time, on first use, and each load changes the measurements.
  useEventListener(() => globalThis.document?.fonts, 'loadingdone', update)
  return font
}

/** The heading font is narrower at larger sizes, so we measure at a small one. */
const samplePx = 24

let canvas: CanvasRenderingContext2D | null | undefined

function measureIn(weight: number, family: string): (text: string) => number {
  const context = (canvas ??= document.createElement('canvas').getContext('2d'))
  if (context === null) return estimate
  return (text) => {
    context.font = `${weight} ${samplePx}px ${family}`
    return context.measureText(text).width / samplePx
  }
}
