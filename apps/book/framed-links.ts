/**
 * In a framed book, opens links that leave the book in a new tab, because a Peerlab server doesn't let other sites frame
 * its slides, or the lab editor on its own computer. A published site does, and `peerlab build` marks its pages with
 * `script[data-page]`.
 *
 * It's inline because the manual has no bundle, and because a prerendered page's links work before its bundle loads.
 */
export const framedLinksScript = `<script>
if (window !== top) addEventListener('click', ({ target }) => {
  const link = target.closest('a[href]')
  const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)
  const framable = isLocal ? ['/read/'] : ['/read/', '/practice/']
  const needsTab = /^https?:/.test(link?.protocol) && !framable.some((path) => link.href.startsWith(location.origin + path))
  if (needsTab && !document.querySelector('script[data-page]')) link.target = '_blank'
})
</script>`
