import type { Help } from 'commander'
import type { Context } from '../shared/context.ts'
import { UsageError } from '../shared/failure.ts'
import { Command } from '../shared/help/command.ts'
import type { MergeRequest } from '../simulate/sweep/merge-sweeps.ts'
import type { SweepRequest } from '../simulate/sweep/read-sweep.ts'
import { collect, interruptedHelp, jobsHelp, scenarioArguments } from './common.ts'

export function sweepCommand(context: Context): Command {
  const sweep = new Command('sweep')
    .summary('Run a scenario across many parameter values and seeds')
    .description(`Run a scenario for every combination of parameter values and seeds, in parallel, and save the results.
      To analyze them, use "npx peerlab sweep merge". See docs/experiments.md for a walkthrough.`)
    .usage('<scenario | file> --seeds <seeds> --out <file> [options]\nmerge <file...> [options]')
    .argument('[scenario]')
    .optionsGroup('Sweep')
    .option(
      '--set <name=values>',
      `A parameter and the values to try: one value (fanout=3), a list (topology=ring,star), a range (fanout=1..10), or
      a range with a step other than 1 (loss=0..0.5:0.1). A list can include ranges. Repeat for each parameter.`,
      collect,
    )
    .option('--seeds <seeds>', 'The seeds to run for each combination, such as 1..200 or 1,5,9 (required)')
    .option(
      '--topology <file>',
      'Load nodes, links, and latencies from a CSV, GraphML, or GML file (see docs/experiments.md)',
    )
    .option('--out <file>', 'The JSON Lines file to add the results to, one line per run (required)')
    .optionsGroup('Execution')
    .option('--jobs <n>', jobsHelp)
    .option('--shard <i/n>', 'Run only shard i of n, such as 2/5')
    .option(
      '--max-events <n>',
      `Treat a run as nonterminating if it exceeds this many events (default: 1000000000, or 10000000 for your own
      scenario file)`,
    )
    .option('--dry-run', "Show what would run, but don't run it")
    .allowExcessArguments()
    .details({
      arguments: scenarioArguments,
      notes: [
        `If you rerun a sweep with the same --out file, Peerlab keeps the existing results and runs only what's missing,
        so you can resume after an interruption or add seeds and values later. The order of the lines can vary, but a
        given run always produces the same line.`,
      ],
      lists: {
        'JSON fields': {
          'scenario, seed, parameters': 'The inputs to the run',
          network: 'A hash of the links and latencies, present only with --topology',
          version: 'The engine version',
          'fingerprint, time, events, messages, measures': 'The results, as in "peerlab run --json"',
          error: 'Why the run failed. A failed run has this field instead of the results.',
        },
        'Exit codes': { 0: 'Every run finished', 1: 'At least one run failed', 130: interruptedHelp },
      },
      examples: {
        'Try six fanouts with 50 seeds each':
          'npx peerlab sweep gossip --set fanout=1..6 --seeds 1..50 --out sweep.jsonl',
        'Run the second of two shards of a larger sweep':
          'npx peerlab sweep gossip --set fanout=1..6 --set loss=0..0.3:0.1 --seeds 1..200 --shard 2/2 --out shard-2.jsonl',
        'Summarize the results': 'npx peerlab sweep merge sweep.jsonl',
      },
    })
    .action(
      async (scenario: string | undefined, options: Omit<SweepRequest, 'scenario' | 'excess'>, command: Command) => {
        const { runSweep } = await import('../simulate/sweep/run-sweep.ts')
        await runSweep(context, { ...options, scenario, extraArgs: command.args.slice(1) })
      },
    )
  sweep.addCommand(mergeCommand(context))
  return sweep
}

/** Hides the options of `sweep` from this command's help. Commander lists them as global, but they don't apply here. */
class MergeCommand extends Command {
  override createHelp(): Help {
    const help = super.createHelp()
    const { visibleGlobalOptions } = help
    const parentOptions = this.parent?.options ?? []
    help.visibleGlobalOptions = (command) =>
      visibleGlobalOptions.call(help, command).filter((option) => !parentOptions.includes(option))
    return help
  }
}

function mergeCommand(context: Context): Command {
  return new MergeCommand('merge')
    .summary("Summarize a sweep's results")
    .description("Combine a sweep's result files and show the mean of each metric with its 95% confidence interval.")
    .usage('<file...> [options]')
    .argument(
      '<file...>',
      `The --out file of a sweep, or the files of all its shards. If you swept your own scenario, add its file to get
      its labels and units.`,
    )
    .option(
      '--by <parameter>',
      `Group the runs by this parameter (repeatable; default: every parameter that varies). The first one becomes the
      plot's x-axis.`,
      collect,
    )
    .option('--metric <name>', 'Show this metric (repeatable; default: as many as fit)', collect)
    .option('--out <file>', 'Write every metric to a CSV file')
    .option('--plot <file.svg>', 'Plot the means and confidence intervals as an SVG image')
    .option(
      '--reference <x=y,...>',
      'Add these points to the plot, such as published values (shares from 0 to 1)',
      collect,
    )
    .option('--json', 'Print the summary as JSON')
    .details({
      notes: [
        `Duplicate runs count once, and conflicting results for the same run are an error. If a metric has no value in
        a run, Peerlab leaves that run out of the mean and counts it separately. It also lists runs that are missing
        for some parameter combinations.`,
        `The confidence interval is mean ± t · s / √n, where s is the standard deviation of the n runs and t comes from
        Student's t-distribution with n - 1 degrees of freedom. A single run has no interval.`,
      ],
      examples: {
        'Summarize a sweep': 'npx peerlab sweep merge sweep.jsonl',
        'Combine shards into a CSV file and a plot of two metrics':
          'npx peerlab sweep merge shard-1.jsonl shard-2.jsonl --metric coverage --metric time95 --out sweep.csv --plot sweep.svg',
      },
    })
    .action(async (files: readonly string[], options: Omit<MergeRequest, 'files'>, command: Command) => {
      // Commander assigns these options to the parent command even if they come after "merge".
      const sweep = command.parent!
      const stray = sweep.options.find(
        (option) => option.long !== '--out' && sweep.getOptionValue(option.attributeName()) !== undefined,
      )
      if (stray !== undefined) {
        throw new UsageError(
          `${stray.long} is an option of "peerlab sweep", not of "peerlab sweep merge".`,
          'For usage, run: npx peerlab sweep merge --help',
        )
      }
      const { mergeSweeps } = await import('../simulate/sweep/merge-sweeps.ts')
      await mergeSweeps(context, { ...sweep.opts(), ...options, files })
    })
}
