/**
 * Puts the speaker's notes of each slide on a page behind it. Text, because the types of a page are not those of this
 * program; `__slidev__` is Slidev's own navigation, and has the notes as HTML that it made from the deck itself.
 */
export const addNotes = `(() => {
  const notesOf = (number) => __slidev__.nav.slides[number - 1]?.meta?.slide?.noteHTML ?? ''
  const slides = [...document.querySelectorAll('.print-slide-container')]
  for (const [index, slide] of slides.entries()) {
    const number = Number.parseInt(slide.id, 10)
    const next = slides[index + 1]
    // With a page for each click, the notes come once, behind the last.
    if (next !== undefined && Number.parseInt(next.id, 10) === number) continue
    const notes = notesOf(number)
    if (notes === '') continue
    const page = document.createElement('section')
    page.className = 'print-notes'
    page.innerHTML = notes
    slide.after(page)
  }
})()`

/** Slidev lays its pages out as a grid, which a browser cuts off on paper where a page is not full. */
export const notesStyle = `
html.print #page-root { display: block }
.print-notes {
  padding: 40px 56px;
  break-after: page;
  color: #14181f;
  columns: 2;
  column-gap: 56px;
  font: 19px/1.4 'Atkinson Hyperlegible Next Variable', sans-serif;
}
.print-notes p, .print-notes li { margin: 0 0 10px; orphans: 2; widows: 2 }
.print-notes ul, .print-notes ol { padding-left: 24px }
`
