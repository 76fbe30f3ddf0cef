/**
 * In a framed book, opens links that leave the book in a new tab, because a Peerlab server doesn't let other sites frame
 * its slides or its lab editor. A published site does, and `peerlab build` marks its pages with `script[data-page]`.
 * A shared server does allow a frame around the labs, so that link stays in a frame that can't open tabs.
 *
 * It's inline because the manual has no bundle, and because a prerendered page's links work before its bundle loads.
 */
export const framedLinksScript = `<script>
if (window !== top) addEventListener('click', (event) => {
  const link = event.target.closest('a[href]')
  const leavesBook = /^https?:/.test(link?.protocol) && !link.href.startsWith(location.origin + '/read/')
  if (!leavesBook || document.querySelector('script[data-page]')) return
  if (link.pathname !== '/practice/') link.target = '_blank'
  else if (open(link.href)) event.preventDefault()
})
</script>`
