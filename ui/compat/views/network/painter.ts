export * from '../../../views/network/painter.ts'

export type { Scene } from '../../../views/network/scene.ts'
