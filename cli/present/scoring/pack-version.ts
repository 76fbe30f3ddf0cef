import { strToU8, zipSync } from 'fflate'
import type { Version } from '../../../stage/submissions/submission-log.ts'

/** Returns a ZIP archive with a directory for the lab, and one for its challenge. The server and the report grade this. */
export function packVersion(filesByLab: Version['files'], submittedAt: string): Uint8Array {
  const entries = Object.entries(filesByLab).flatMap(([lab, files]) =>
    Object.entries(files).map(([path, text]) => [`${lab}/${path}`, strToU8(text)] as const),
  )
  return zipSync(Object.fromEntries(entries), { mtime: submittedAt })
}
