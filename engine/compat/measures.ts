/** The former names of renamed exports, so that existing imports keep working. */
export { /** @deprecated Use `CliqueModel`. */ type CliqueModel as CliqueSituation } from '../measures/clique-trust.ts'
export {
  /** @deprecated Use `allocateReplicas`. */ allocateReplicas as shareOutCopies,
  /** @deprecated Use `ReplicationStrategy`. */ type ReplicationStrategy as CopyRule,
} from '../measures/copy-placement.ts'
export {
  /** @deprecated Use `rendezvousFraction`. */ rendezvousFraction as shareThatMet,
  /** @deprecated Use `estimateBotnetSize`. */ estimateBotnetSize as machinesBehind,
} from '../measures/domain-list.ts'
export {
  /** @deprecated Use `EclipseModel`. */ type EclipseModel as EclipseSituation,
} from '../measures/eclipse-odds.ts'
export {
  /** @deprecated Use `DoubleSpendModel`. */ type DoubleSpendModel as DoubleSpendSituation,
} from '../measures/mining-odds.ts'
export {
  /** @deprecated Use `compromiseProbability`. */ compromiseProbability as caughtOdds,
} from '../measures/path-odds.ts'
export { /** @deprecated Use `RepairModel`. */ type RepairModel as RepairSituation } from '../measures/repair-odds.ts'
