import { useResizeObserver } from '@vueuse/core'
import { ref, toValue, type MaybeRefOrGetter, type Ref } from 'vue'

/** The share of a stretched figure's box that we fill, which leaves some padding on both sides. */
const fillShare = 0.94

/**
 * Returns the `viewBox` width at which an SVG figure fills its box. An answer slide without votes stretches its figure
 * across the slide, and a chart should use that room for its x-axis.
 *
 * @param width the figure's normal width, and the minimum result
 * @param height the height of its `viewBox`
 */
export function useFigureWidth(
  svg: Readonly<Ref<SVGSVGElement | undefined>>,
  width: number,
  height: MaybeRefOrGetter<number>,
): Ref<number> {
  const fitted = ref(width)
  useResizeObserver(svg, ([entry]) => {
    const box = entry!.contentRect
    // A figure on a hidden slide measures zero, so keep the last known width.
    if (box.height > 0)
      fitted.value = Math.max(width, Math.floor((fillShare * toValue(height) * box.width) / box.height))
  })
  return fitted
}
