import { Command as BaseCommand } from 'commander'

/** Terms, such as JSON fields or exit codes, with their descriptions. */
export type Definitions = { readonly [term: string]: string }

/**
 * The parts of a command's help that commander doesn't support. They're data rather than preformatted text because both
 * `--help` and docs/cli-reference.md are rendered from them.
 *
 * In all help text, line breaks and indentation collapse to one space. Put double quotes around text that the user
 * types, and the reference shows it as code.
 */
export interface HelpDetails {
  /** Replaces the declared arguments, for a command whose argument can take several forms. */
  readonly arguments?: Definitions
  /** Additional notes, one paragraph per entry. */
  readonly notes?: readonly string[]
  /** Lists by title, such as "JSON fields" or "Exit codes". */
  readonly lists?: { readonly [title: string]: Definitions }
  /** Example command lines, keyed by caption. They aren't wrapped, so split a long command with a backslash. */
  readonly examples?: Definitions
  readonly footer?: string
}

export class Command extends BaseCommand {
  helpDetails: HelpDetails = {}
  suggestedFor: readonly string[] = []

  details(details: HelpDetails): this {
    this.helpDetails = details
    return this
  }

  /** Names this command in the error for any of these unknown commands. They don't become aliases. */
  suggestFor(...words: string[]): this {
    this.suggestedFor = words
    return this
  }

  override createCommand(name?: string): Command {
    return new Command(name)
  }
}
