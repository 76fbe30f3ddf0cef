/** `@peerlab/ui/pictures`: describes the picture that a student's code drives in the browser lab. */
export {
  PictureRun,
  type Goal,
  type LabPicture,
  type LabPictures,
  type PictureColumn,
  type Scene,
} from '../pictures/lab-picture.ts'

// Goals
export { atLeast, atMost, between, exactly } from '../pictures/goals.ts'

// Ready-made scenes
export {
  callsScene,
  examplesScene,
  gridScene,
  malformedScene,
  type Example,
  type ExampleCall,
  type Grid,
} from '../pictures/scenes.ts'

// Helpers for actions and captions
export { crash, outOf, range, restart, resultOf, type Actions } from '../pictures/scenes.ts'
