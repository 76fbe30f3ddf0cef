export * from '../../../../08-dos/figures/score-trial.ts'

export const penalty = 20
