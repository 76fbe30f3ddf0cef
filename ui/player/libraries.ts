import * as capstone from '@peerlab/engine/capstone'
import * as lab from '@peerlab/engine/lab'
import { capstoneLibrary, labLibrary } from '../../compiler/labs/source-rules.ts'

/** The exports of each package that lab code may import. */
export const libraries: Readonly<Record<string, object>> = { [labLibrary]: lab, [capstoneLibrary]: capstone }

/** The function through which a script that was bundled in the browser reads a library's export. */
export const importerName = 'peerlab$import'

// The build minifies the library's class names, which the debugger shows.
for (const [name, value] of Object.values(libraries).flatMap((library) => Object.entries(library)))
  if (typeof value === 'function') Reflect.defineProperty(value, 'name', { value: name })
