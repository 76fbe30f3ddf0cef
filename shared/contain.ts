/**
 * The maximum number of distinct errors to print. We print each error only once, because it can repeat with every
 * heartbeat.
 */
const maxReported = 100
const reported = new Set<string>()

/**
 * Wraps an event handler or timer callback so that an exception or a rejected promise fails only that call. Everything
 * that the event loop calls in the server goes through this.
 *
 * @param task completes the sentence "Couldn't …", such as "handle a message"
 * @param onFailure receives the error and the handler's arguments, to answer or disconnect the client
 */
export function contain<Args extends readonly unknown[]>(
  task: string,
  handler: (...args: Args) => unknown,
  onFailure?: (error: unknown, ...args: Args) => void,
): (...args: Args) => void {
  return (...args) => {
    const fail = (error: unknown): void => {
      reportFailure(task, error)
      if (onFailure !== undefined) contain(task, onFailure)(error, ...args)
    }
    try {
      const result = handler(...args)
      if (result instanceof Promise) result.catch(fail)
    } catch (error) {
      fail(error)
    }
  }
}

/** Tells the presenter about an error that the server survived. `PEERLAB_DEBUG=1` adds the stack trace. */
export function reportFailure(task: string, error: unknown): void {
  // Phones disconnect frequently, and the presenter can't fix that, so we don't report these errors.
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ECONNRESET' || isCanceled(error)) return
  // The message can quote a client's input, which must not reach the terminal as escape sequences.
  const reason = messageOf(error).split('\n')[0]!.replaceAll(/\p{C}/gu, ' ').slice(0, 200)
  const line = `Couldn't ${task}: ${reason}`
  if (reported.has(line) || reported.size >= maxReported) return
  reported.add(line)
  console.error(`${line}\nThe server is still running.`)
  if (process.env['PEERLAB_DEBUG'] === '1') console.error(error)
}

export function isCanceled(error: unknown): boolean {
  return error instanceof Error && error.name === 'AbortError'
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
