/** A user-friendly explanation of an OS error. */
export interface SystemFailure {
  /** A clause to append to a message about a specific file. */
  readonly reason: string
  /** A complete sentence. */
  readonly message: string
  /** The suggested fix. */
  readonly fix: string
}

/** Node doesn't escape an apostrophe in a path, so the path ends at the line's last one, or before a second path. */
const systemError = /\b(E[A-Z]{3,}): [^,\n]+(?:, (\w+)(?: '(.+?)'(?= -> |[^'\n]*$))?)?/gm

/**
 * Finds and explains an OS error such as `EROFS: read-only file system, open '/a/file'` in an error message or in a
 * child process's output. Returns undefined if there's no error that we recognize.
 */
export function explainSystemError(text: string): SystemFailure | undefined {
  for (const [, code, syscall, path] of text.matchAll(systemError)) {
    const found = explain(code!, syscall, path)
    if (found !== undefined) return found
  }
  return undefined
}

function explain(code: string, syscall: string | undefined, path: string | undefined): SystemFailure | undefined {
  const pathSuffix = path === undefined ? '.' : `: ${path}`
  switch (code) {
    case 'EMFILE':
    case 'ENFILE':
      return syscall === 'watch' ? watcherLimitReached : tooManyFiles
    case 'ENOSPC':
      // Linux also reports ENOSPC when it runs out of inotify watches.
      return syscall === 'watch' ? watcherLimitReached : diskFull(pathSuffix)
    case 'EDQUOT':
      return diskFull(pathSuffix)
    case 'EROFS':
      return readOnlyDisk(pathSuffix)
    case 'EBUSY':
      return fileInUse(pathSuffix)
    case 'EACCES':
    case 'EPERM':
      if (syscall === 'rename') return fileInUse(pathSuffix)
      return path === undefined ? undefined : permissionDenied(pathSuffix)
    default:
      return undefined
  }
}

const watcherLimitReached: SystemFailure = {
  reason: "the system's file watcher limit has been reached",
  message: "The system's file watcher limit has been reached.",
  fix: 'Close other editors and dev servers, or on Linux run: sudo sysctl fs.inotify.max_user_watches=524288 fs.inotify.max_user_instances=512',
}

const tooManyFiles: SystemFailure = {
  reason: 'too many files are open',
  message: 'Too many files are open.',
  fix: 'Close other programs, or raise the limit with a command such as: ulimit -n 4096',
}

function diskFull(pathSuffix: string): SystemFailure {
  return {
    reason: 'the disk is full',
    message: `Can't write because the disk is full${pathSuffix}`,
    fix: 'Free up at least 500 MB of disk space.',
  }
}

function readOnlyDisk(pathSuffix: string): SystemFailure {
  return {
    reason: 'the disk is read-only',
    message: `Can't write because the disk is read-only${pathSuffix}`,
    fix: 'Copy Peerlab to a writable disk and run it from there.',
  }
}

/** Windows uses the same error code for a locked file and for missing permissions. */
function fileInUse(pathSuffix: string): SystemFailure {
  return {
    reason: "another program has it open, or you don't have permission to replace it",
    message: `Another program has this file or directory open, or you don't have permission to replace it${pathSuffix}`,
    fix: 'Close it in other programs, such as Excel, and try again.',
  }
}

function permissionDenied(pathSuffix: string): SystemFailure {
  return {
    reason: 'permission denied',
    message: `You don't have permission to access this file or directory${pathSuffix}`,
    fix: 'Change its permissions, or copy Peerlab to a directory that you own.',
  }
}
