import { LocalSubject } from '@peerlab/engine/judging'
import { labOfSubject } from '../../recording/loaded-lab.ts'

/** Runs exports that a test already has, with one copy for all nodes. */
export const loadedLab = (exports, className, source) => labOfSubject(new LocalSubject(exports), className, source)
