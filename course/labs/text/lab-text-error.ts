/** A mistake in a lab's Markdown. The message tells the author where it is and how to fix it. */
export class LabTextError extends Error {
  override readonly name = 'LabTextError'
}

/** Runs an action, and prefixes the message of any {@link LabTextError} with a place, such as a file or a task. */
export function within<Result>(place: string, action: () => Result): Result {
  try {
    return action()
  } catch (error) {
    throw error instanceof LabTextError ? new LabTextError(`${place}: ${error.message}`) : error
  }
}
