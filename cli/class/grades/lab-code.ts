import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { contentHash, type LabSubmission } from '../submissions/lab-submission.ts'

let cachedManifests: readonly Manifest[] | undefined

/**
 * Returns a function that hashes the code for one lab. A stored submission includes every neighboring file, in case the
 * lab imports it. The hash excludes other labs' files, so that adding a second lab to the directory doesn't change the
 * first lab's hash.
 */
export function labCodeHasher(): (labSubmission: LabSubmission) => string {
  const manifests = (cachedManifests ??= readManifests())
  const labFiles = new Set(manifests.flatMap(({ files }) => files))
  const hashes = new Map<LabSubmission, string>()
  const hash = (labSubmission: LabSubmission): string => {
    const ownFiles = manifests.find(({ id }) => id === labSubmission.lab)?.files ?? []
    const files = labSubmission.files.filter(({ path }) => ownFiles.includes(path) || !labFiles.has(path))
    return contentHash({ ...labSubmission, files })
  }
  return (labSubmission) => hashes.getOrInsertComputed(labSubmission, hash)
}
