/** Owns a sandbox without named pipes. A test's thread blocks during each call, so it can't relay the call itself. */
import { parentPort, workerData } from 'node:worker_threads'
import { Sandbox } from '../../../cli/grading/sandbox/sandbox.ts'

const sandbox = new Sandbox(workerData.files, workerData.code, { transport: 'bridge' })
parentPort.postMessage(sandbox.connection, [sandbox.connection.port])
parentPort.once('message', () => void sandbox.dispose())
