import { expect, test } from 'vitest'
import { canCreateNamespaces, linkedHosts } from '../support/namespaces.ts'
import { startNode } from '../support/node-process.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const flagsFor = (name: string): string[] => ['--built-in', '--name', name, '--data', createTempDir()]

test.skipIf(!canCreateNamespaces)(
  'exchanges posts between namespaces with 5% loss and 50 ms of delay, and resumes after kill -9',
  async () => {
    const { a, b, packets } = await linkedHosts({ delayMs: 50, loseEvery: 20 })
    const listenFlags = [...flagsFor('Ada'), '--listen', `/ip4/${a.ip}/tcp/4001`]
    const ada = startNode(listenFlags, a)
    const bo = startNode([...flagsFor('Bo'), '--connect', await ada.prints(/--connect (\S+)\n/)], b)
    bo.post('before the crash')
    const height = Number(await ada.prints(/Block (\d+) +Bo: before the crash/))

    await ada.kill('SIGKILL')
    const resumed = startNode(listenFlags, a)
    expect(Number(await resumed.prints(/at height (\d+)/))).toBeGreaterThan(height)
    resumed.post('after the crash')
    await bo.prints(/Ada: after the crash/)
    expect(packets.lost).toBeGreaterThan(0)
    expect(await bo.kill('SIGINT')).toBe(0)
  },
  180_000,
)
