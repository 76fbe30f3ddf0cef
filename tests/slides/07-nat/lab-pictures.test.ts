import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { recordPicture } from '../../../recording/record-picture.ts'
import { pictures } from '../../../slides/07-nat/lab/pictures.ts'
import { compileLab } from '../../support/compile-lab.ts'
import { loadLab } from '../../../ui/player/lab-files.ts'
import { PictureRun, requestFor, sceneWith } from '../../../ui/pictures/lab-picture.ts'
import { labsFolder } from '../../../cli/grading/lab/lab-folders.ts'

const picture = pictures['07-nat']
const starter = readFileSync(`${labsFolder}/07-nat/punch.ts`, 'utf8')

test.each([
  ['[this.#relay.observed]', 'on port 15516'],
  ['[this.#host.address, this.#relay.observed]', 'on port 15516'],
  ['[this.#host.address]', 'without his public address'],
  ['[]', 'without an address'],
])('when Bob advertises %s, the caption says "%s"', async (addresses, expected) => {
  const send = `this.#sendOverCircuit({ type: 'punch-connect', addresses: ${addresses} })`
  const source = starter.replace('this.#circuit = circuit', `$&; ${send}`)
  const scene = sceneWith(picture, picture.tasks['endpoint'])
  const request = requestFor({ id: '07-nat', scenario: 'nat-traversal' }, scene)
  const data = recordPicture(request, await loadLab(await compileLab({ 'punch.ts': source }, 'HolePunch')))
  expect(scene.caption(new PictureRun(scene, request.spec, data))).toContain(expected)
})
