/** A lab's README is written for the terminal. This rewrites its paragraphs for students who work in the browser. */
import { parseCommand } from '../../../labs/code/commands.ts'

/**
 * Rewrite rules that are applied to the README's Markdown in order. `LabReadme.vue` handles the links to `#check` and
 * `#tab-…`.
 */
const rewrites: readonly (readonly [RegExp, string])[] = [
  [/^Run `npx peerlab lab watch [^`]+`\.(?: It [^.]+\.)?/, 'Press [Check](#check) at any time to test your code.'],
  [/^Run `npx peerlab lab dashboard \S+ --mine`/, 'Edit the node and watch the [dashboard](#tab-dashboard)'],
  [/^Run `npx peerlab lab dashboard [^`]+`/, 'Open the [dashboard](#tab-dashboard)'],
  [/^If you're working in your own editor, .*/, ''],
  [/ from the command line/g, ''],
  [/^(`npx peerlab run [^`]+`) runs/, '$1 This runs'],
  [/ use (`npx peerlab run [^`]+`)\.$/, ' use these settings: $1'],
  [/`npx peerlab lab check [^`]+` prints a command that replays/g, '**Replay this run** shows'],
  [/(?:(?:The|Its) command on (?:the|its)|Its|The) `replay` line/g, '**Replay this run**'],
  [/(?:(?:the )?command on )?(?:the|its) `replay` line/g, '**Replay this run**'],
  [/(?<=\*\*Replay this run\*\* )(?:gives a command that )?(?:re)?runs/g, 'shows'],
  [/Run (?=`npx peerlab lab questions[^`]*`)/g, 'Open '],
  [/(?<=^|[.?] )`npx peerlab lab questions [^`]+`/g, 'The [Questions](#tab-questions) panel'],
  [/`npx peerlab lab questions [^`]+`/g, 'the [Questions](#tab-questions) panel'],
  [/`npx peerlab lab hint [^`]+`/g, '**Show hint**'],
  [/`lab watch` shows the real/g, '[Results](#tab-results) shows the real'],
  [/run `npx peerlab lab postmortem [^`]+`/g, 'open **What really happened** there'],
  [/`labs\/00-hello\/README\.md`/g, 'the [API](#tab-api) reference'],
  [/`labs\/([\w-]+)\/README\.md`/g, '[$1](#$1)'],
  [/open the link that [\w ]+ prints: `npx peerlab open [^`]+`/g, 'look at the [picture](#tab-run)'],
  [/in the playground with its `npx peerlab open "<link>"` command/g, 'with its **Run** button'],
  [/click _Copy link_/g, 'click _More_ and _Copy link_,'],
  [/^Open `(?:labs\/[\w-]+\/)?([\w-]+\.ts)`(?:, which is in `[^`]+`)?/, 'In the editor, look at `$1`'],
  [/`labs\/[\w-]+\/(?=[\w-]+\.ts`)/g, '`'],
  [/a command that replays/g, 'a button that replays'],
  [/ and files in this directory/g, ''],
  [/, and use `--why` on /g, ', and find '],
  [/\b(first|second|third|same) command\b/g, '$1 run'],
  [/\bRun the command\b/g, 'Run it'],
  [/`--(seed|lab)`/g, '`$1`'],
  [/`--(seed|lab) /g, '`$1='],
  [/(?<=`(?:--set \S+ )*)--set /g, ''],
]

/** Rewrites a paragraph, and drops any sentence that still needs a terminal. The result may be empty. */
export function toBrowserWording(paragraph: string): string {
  let text = paragraph.replaceAll(/\s*\n\s*/g, ' ')
  for (const [pattern, replacement] of rewrites) text = text.replace(pattern, replacement)
  return text
    .split(/(?<=[.?!]) (?=[A-Z`*])/)
    .filter((sentence) => !needsTerminal(sentence))
    .join(' ')
}

function needsTerminal(sentence: string): boolean {
  const commands = sentence.match(/(?<=`)(?:npx|npm|peerlab) [^`]*/g) ?? []
  return /\bterminal\b|command line/i.test(sentence) || commands.some((command) => parseCommand(command) === undefined)
}
