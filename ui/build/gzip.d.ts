/** See gzip-plugin.ts. */
declare module '*?gzip' {
  /** Returns the compressed file as a data URL. */
  const load: () => Promise<string>
  export default load
}
