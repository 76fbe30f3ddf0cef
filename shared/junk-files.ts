/** Recognizes what operating systems and editors leave in a directory. Other dotfiles, such as `.npmrc`, do count. */

const systemPatterns: readonly string[] = ['.DS_Store', '._*', '__MACOSX', 'Thumbs.db', '[Dd]esktop.ini']

/** Globs that mean the same to Git, npm, and Vitest. `.gitignore` and `files` in package.json repeat them. */
export const junkPatterns: readonly string[] = [
  ...systemPatterns,
  '.directory', // KDE
  '*:Zone.Identifier', // a Windows download that was copied into WSL
  '*~', // backups
  '*.sw[m-p]', // Vim's swap files
  '*.kate-swp',
  '[#]*#', // Emacs's autosaves
  '.#*', // Emacs's locks
  '.~lock.*', // LibreOffice
  '~$*', // Microsoft Office
]

/** The last entry for `files` in a package.json, because npm doesn't apply `.gitignore` to those directories. */
export const npmJunkRule = `!**/{${junkPatterns.join(',')}}`

const systemName = toRegExp(systemPatterns)
const junkName = toRegExp(junkPatterns)

/** Whether a name, or any part of a relative path, was left by an operating system or an editor. */
export function isJunk(path: string): boolean {
  return path.split(/[\\/]/).some((name) => junkName.test(name))
}

/** Submissions skip only this part of the junk, because an editor's backup may be the only copy of a student's work. */
export function isSystemFile(name: string): boolean {
  return systemName.test(name)
}

function toRegExp(globs: readonly string[]): RegExp {
  const alternatives = globs.map((glob) => glob.replaceAll(/[.$]/g, '\\$&').replaceAll('*', '.*'))
  return new RegExp(`^(?:${alternatives.join('|')})$`)
}
