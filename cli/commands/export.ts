import { Option } from 'commander'
import type { Context } from '../shared/context.ts'
import { Command } from '../shared/help/command.ts'
import {
  allowSolutionsOption,
  hiddenTestsHelp,
  moduleHelp,
  passedFlags,
  rejectUnused,
  revisionOption,
} from './common.ts'

interface GraderOptions {
  readonly out?: string
  readonly key?: string
  readonly image?: string
  readonly allowSolutions?: boolean
  readonly lang?: string
  readonly revision?: string
}

interface Options {
  readonly out?: string
  readonly plan?: string
  readonly siteUrl?: string
  readonly withClicks?: boolean
  readonly withNotes?: boolean
}

export function exportCommand(context: Context): Command {
  const command = new Command('export')
    .summary('Export PDF slides, embeddable demos, or an autograder')
    .description('Export the slides as PDF files. To export embeddable demos or an autograder, use a subcommand.')
    .usage('[module] [options]\n<command> [options]')
    .argument('[module]', `${moduleHelp} (default: every deck, each in its own PDF)`)
    .option(
      '--out <path>',
      `The PDF file to write, or the output directory if you export every deck (default: peerlab-<deck>.pdf in the
      current directory)`,
    )
    .option(
      '--plan <workshop>',
      "Export a workshop plan's slides as one PDF: your own YAML file, or a built-in plan such as half-day",
    )
    .option('--with-clicks', "Print a page for each press of Next, including a demo's beats")
    .option('--with-notes', 'Add a page of speaker notes after each slide')
    .option('--site-url <url>', "Point the slides' links at your published copy of the course")
    .details({
      notes: [
        `By default, each slide's page shows its final state. A quiz gets a page for each question and answer, and a demo
        for each result that its last beat no longer shows.
        PDF export works offline, but it requires Chromium, Chrome, or Edge. To see which
        browser Peerlab found, run "npx peerlab doctor".`,
      ],
      examples: {
        'Export the gossip deck': 'npx peerlab export gossip --out gossip.pdf',
        'Export a half-day workshop with speaker notes': 'npx peerlab export --plan half-day --with-notes',
        'Bundle two demos for a web page': 'npx peerlab export element gossip kademlia --out peerlab-demo.js',
        'Create a Gradescope autograder': 'npx peerlab export gradescope 03-gossip --out autograder.zip',
      },
    })
    .action(async (module: string | undefined, { out, withClicks = false, withNotes = false, ...rest }: Options) => {
      const { exportDeck } = await import('../present/export/export-deck.ts')
      await exportDeck(context, { ...rest, module, output: out, withClicks, withNotes })
    })
  command.hook('preSubcommand', (_, child) => {
    // Commander gives --out to this command even if it comes after the subcommand.
    child.setOptionValue('out', command.getOptionValue('out'))
    const unused = passedFlags(command, ['plan', 'withClicks', 'withNotes', 'siteUrl'])
    rejectUnused(unused, `export ${child.name()}`, 'Remove the PDF options.')
  })
  for (const child of [elementCommand(context), ...graderCommands(context)]) command.addCommand(child)
  return command
}

// These subcommand names can't collide with a deck, because deck names start with a number.

function elementCommand(context: Context): Command {
  return new Command('element')
    .summary('Bundle demos into a script for any web page')
    .description(`Bundle scenarios into a single script that defines the <peerlab-demo> element. Any web page that loads
      the script can then embed a demo, as in <peerlab-demo scenario="gossip" seed="7">.`)
    .usage('<scenarios...> [options]')
    .argument(
      '<scenarios...>',
      'The scenarios to include: built-in ones (list them with "npx peerlab scenarios") or files that you wrote',
    )
    .option('--out <file>', 'Where to write the script (default: peerlab-demo.js)')
    .action(async (scenarios: string[], { out }: { readonly out?: string }) => {
      const { exportElement } = await import('../present/export/export-element.ts')
      await exportElement(context, { scenarios, out })
    })
}

function graderCommands(context: Context): Command[] {
  const grader = (name: string, product: string, outHelp: string): Command =>
    new Command(name)
      .summary(`Create ${product}`)
      .description(`Create ${product} that grades one lab. See docs/autograders.md for setup instructions.`)
      .usage('<lab> [options]')
      .argument('<lab>', 'The lab to grade, such as 03-gossip')
      .option('--out <path>', outHelp)
      .option('--lang <languages>', 'Also accept rust, go, or rust,go. The autograder downloads their compilers.')
      .option(...revisionOption)
  const load = () => import('../class/platforms/export-grader.ts')
  return [
    grader('gradescope', 'a Gradescope autograder', 'The ZIP file to write (default: gradescope-<lab>.zip)')
      .option('--key <file>', `${hiddenTestsHelp}. The key is stored in the ZIP file.`)
      .action(async (lab: string, { out, key, lang, revision }: GraderOptions) =>
        (await load()).exportGradescope(context, { lab, out, key, lang, revision }),
      ),
    grader('classroom50', 'a Classroom 50 autograder', 'The directory to create (default: classroom50-<lab>)')
      .addOption(new Option('--key <file>', 'Rejected, because students could read the key').hideHelp())
      .option(...allowSolutionsOption)
      .action(async (lab: string, { out, key, allowSolutions, lang, revision }: GraderOptions) =>
        (await load()).exportClassroom50(context, { lab, out, key, allowSolutions, lang, revision }),
      ),
    grader('prairielearn', 'a PrairieLearn question', 'The directory to create (default: prairielearn-<lab>)')
      .option('--key <file>', `${hiddenTestsHelp}. The key is stored in the question, not in the container image.`)
      .option('--image <name>', "The name you'll push the container image under (default: peerlab-grader-<lab>:latest)")
      .option(...allowSolutionsOption)
      .action(async (lab: string, { out, key, image, allowSolutions, lang, revision }: GraderOptions) =>
        (await load()).exportPrairielearn(context, { lab, out, key, image, allowSolutions, lang, revision }),
      ),
  ]
}
