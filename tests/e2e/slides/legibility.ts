/**
 * A function that lists what an audience shouldn't see on a slide: controls, and text under 24 px other than
 * the parts of a formula. It's a string because the tests are compiled without DOM types.
 */
export const legibilityScript = `(slide) => {
  const isShown = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
  const slideScale = slide.getBoundingClientRect().width / slide.offsetWidth
  const faults = [...slide.querySelectorAll('button, input, select')]
    .filter(isShown)
    .map((control) => 'control: ' + (control.ariaLabel ?? control.textContent.trim()))
  const texts = document.createTreeWalker(slide, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const { parentElement: element, data } = texts.currentNode
    if (data.trim() === '' || !isShown(element) || element.closest('.unseen, .katex')) continue
    const matrix = element.getScreenCTM?.()
    const box = element.offsetParent ?? slide
    const scale = matrix ? Math.hypot(matrix.a, matrix.b) : box.getBoundingClientRect().width / box.offsetWidth
    const size = Math.round((Number.parseFloat(getComputedStyle(element).fontSize) * scale) / slideScale)
    if (size < 24) faults.push(size + ' px: ' + data.trim())
  }
  return faults
}`

/** A function that lists the texts in an element's charts that touch each other, or stick out of their chart. */
export const collisionsScript = `(root) => {
  const faults = []
  for (const chart of root.querySelectorAll('.xy-chart, .bar-chart, .beat-results, .vote-histogram')) {
    const frame = chart.getBoundingClientRect()
    const lines = []
    const texts = document.createTreeWalker(chart, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) {
      const node = texts.currentNode
      const text = node.data.trim()
      const isShown = node.parentElement.checkVisibility({ opacityProperty: true, visibilityProperty: true })
      if (text === '' || !isShown || node.parentElement.closest('.unseen, .beat-results .drawing') !== chart.closest('.beat-results .drawing')) continue
      const range = new Range()
      range.setStart(node, node.data.indexOf(text))
      range.setEnd(node, range.startOffset + text.length)
      // A line's box is taller than its letters, and two texts need a gap to read as two.
      for (const { left, right, top, bottom, height } of range.getClientRects())
        lines.push({ node, text, left, right, top: top + height / 5, bottom: bottom - height / 5, gap: height / 10 })
    }
    for (const [i, a] of lines.entries()) {
      if (Math.max(frame.left - a.left, a.right - frame.right, frame.top - a.top, a.bottom - frame.bottom) > a.gap + 2)
        faults.push('outside: ' + a.text)
      for (const b of lines.slice(0, i)) {
        const gap = Math.min(a.gap, b.gap)
        if (a.node !== b.node && a.left < b.right + gap && b.left < a.right + gap && a.top < b.bottom && b.top < a.bottom)
          faults.push('touching: ' + b.text + ' | ' + a.text)
      }
    }
  }
  return faults
}`
