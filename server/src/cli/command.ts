/**
 * This module defines the types that all commands share: their flags, their invocation and their way to refuse bad
 * input.
 */

import type { BaseLanguage, Message, Template } from '#core/base';
import type { OutcomeStatus } from '#core/model';
import type { Style } from './style';
import type { Terminal } from './terminal';

/** The definition of one flag. Parsing, validation and help are all derived from it. */
export interface Flag {
  readonly name: string;
  /** The one-letter form, such as `o` for `-o`. */
  readonly short?: string;
  /** A `switch` takes no value. A `number` is an integer of at least 1. */
  readonly type: 'switch' | 'text' | 'number';
  /** True if every occurrence of the flag counts. Otherwise a second one with another value is refused. */
  readonly repeatable?: boolean;
  /** The key of the plan file for which the flag is short. Its value joins those of `--set`. */
  readonly setsKey?: string;
  /** The allowed values. */
  readonly values?: readonly string[];
  /** Says what is wrong with another value, where it can say more than the list of the values. */
  readonly problemOf?: (value: string) => Message | undefined;
  /** The word that the help shows for the value, such as `FILE`. */
  readonly placeholder?: string;
  /** True if the value is a comma-separated list, and repeating the flag extends the list. */
  readonly isCommaList?: true;
  /** Returns the files that the flag writes even if they exist. They are checked before the command runs. */
  readonly replaces?: (flags: FlagValues) => readonly string[];
  /** The description in the help. */
  readonly about: Template;
  /** True if the flag works but is not listed in the help. */
  readonly hidden?: boolean;
}

/** One invocation of a command, with its validated arguments. */
export interface Call {
  /** The name of the command. */
  readonly command: string;
  /** The operands. For most commands, they are paths. */
  readonly paths: readonly string[];
  readonly flags: FlagValues;
  readonly language: BaseLanguage;
  /** The functions that colour the output. */
  readonly style: Style;
  readonly terminal: Terminal;
  /** Reports an input that the answer left out. The message is printed after the answer, and the exit code becomes 2. */
  readonly reportSkippedInput: (message: Message) => void;
}

/** The values of the flags, by name without the dashes. */
export interface FlagValues {
  readonly has: (name: string) => boolean;
  readonly text: (name: string) => string | undefined;
  readonly number: (name: string) => number | undefined;
  /** Returns all values of a repeatable flag, in the order given. */
  readonly all: (name: string) => readonly string[];
}

/** What a command has printed. `exitCodeOf` turns it into the exit code. */
export interface CommandEnd {
  /** The mark of the verdict. */
  readonly mark?: OutcomeStatus | undefined;
  /** True if the command's own rule fails whatever the mark is, as for a missed expectation. */
  readonly fails?: boolean;
  /** True if the command has reported an input or an output that it could not use. */
  readonly isIncomplete?: boolean;
}

/** The definition of one command, such as `check`. */
export interface CliCommand {
  readonly name: string;
  /** The text after the command's name in the usage line. */
  readonly operands: string;
  /** The first line of the command's own help. */
  readonly about: Template;
  /** The example invocations that the help shows below the flags. */
  readonly examples: readonly { readonly line: string; readonly about: Template }[];
  readonly flags: readonly Flag[];
  /**
   * The help texts for the exit codes 0 (`clean`) and 1 (`findings`). A command that has no text for 1 never exits
   * with 1.
   */
  readonly exits: { readonly clean: Template; readonly findings?: Template };
  /** Returns the best mark that exits with 1 by default. Every command that prints a verdict has it, and takes `--fail-on`. */
  readonly failsOn?: (flags: FlagValues) => 'failed' | 'unknown' | 'never';
  /** Runs the command. If it returns a refusal, the caller prints that on standard error and exits with code 2. */
  readonly run: (call: Call) => Promise<CommandEnd | UsageRefusal>;
}

/** Some commands under one title of the help. */
export interface CommandGroup {
  readonly title: Template;
  readonly questions: readonly (readonly [CliCommand, question: Template])[];
}

/** The reason why the arguments or the input cannot be used, with advice. It is returned, never thrown. */
export interface UsageRefusal {
  /** The message. A plain string is already in the user's language. */
  readonly refused: Message | string;
}

export function refuse(reason: Message | string): UsageRefusal {
  return { refused: reason };
}

export function isRefusal(value: unknown): value is UsageRefusal {
  return typeof value === 'object' && value !== null && 'refused' in value;
}
