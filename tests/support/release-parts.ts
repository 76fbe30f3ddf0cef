/**
 * The parts of test:release, each with the start of its files' paths in tests/. A file belongs to the first part that
 * matches, and the last part matches everything. A contributor runs the parts that cover a change.
 *
 * A whole run goes through them in this order, so the ones with the longest files come first.
 */
export const releaseParts: Readonly<Record<string, readonly string[]>> = {
  'labs-grading': ['e2e/course/**/', 'e2e/browser/labs-'],
  rehearsal: ['e2e/package/rehearsal/'],
  package: ['e2e/{package,platforms}/**/', 'repository/**/'],
  'labs-judging': ['engine/judging/**/', 'labs/**/'],
  'labs-released': ['released/**/'],
  published: ['published/'],
  engine: ['engine/**/', 'recording/**/'],
  slides: ['e2e/slides/walk', 'slides/**/', 'book/**/'],
  site: ['e2e/browser/{crawl,published-site}'],
  parity: ['e2e/browser/parity'],
  browser: ['e2e/{browser,slides}/**/'],
  vitest: ['cli/vitest/**/'],
  rest: ['**/'],
}
