import { explain, judgeTask, LocalSubject, publicDraw, type Contract } from '@peerlab/engine/judging'

/** Returns why code with these exports misses a challenge's medal, or undefined if it earns the medal. */
export async function medalFailure(
  { lab, tasks }: Contract,
  medal: string,
  exports: Record<string, unknown>,
): Promise<string | undefined> {
  const task = tasks(publicDraw).find(({ id }) => id === medal)!
  const verdict = await judgeTask(task, async () => new LocalSubject(exports))
  return verdict.status === 'passed' ? undefined : explain(verdict.finding, lab)
}
