/** KaTeX has each font in three formats. Every browser that can show the slides reads WOFF2, so the other 800 kB stay out. */
export function mathFontsPlugin() {
  return {
    name: 'peerlab:math-fonts',
    enforce: 'pre' as const,
    transform: (code: string, id: string): string | undefined =>
      id.endsWith('/katex.min.css') ? code.replace(/,url\([^)]*\) format\("(?:woff|truetype)"\)/g, '') : undefined,
  }
}
