import type { Language, Message, Template } from '#core/base';
import type { ExitCode } from './exit';
import type { Style } from './style';
import type { Terminal } from './terminal';

/** The definition of one flag. Parsing, validation and help are all derived from it. */
export interface Flag {
  readonly name: string;
  readonly short?: string;
  /** A `switch` takes no value. A `number` is an integer of at least 1. */
  readonly type: 'switch' | 'text' | 'number';
  /** True if every occurrence of the flag counts. Otherwise only the last one does. */
  readonly repeatable?: boolean;
  /** The allowed values. */
  readonly values?: readonly string[];
  /** The word that the help shows for the value, such as `FILE`. */
  readonly placeholder?: string;
  /** True if the value is a comma-separated list, and repeating the flag extends the list. */
  readonly joined?: true;
  readonly about: Template;
  /** True if the flag works but is not listed in the help. */
  readonly hidden?: boolean;
}

/** One invocation of a command, with its validated arguments. */
export interface Call {
  readonly paths: readonly string[];
  readonly flags: FlagValues;
  readonly language: Language;
  readonly style: Style;
  readonly terminal: Terminal;
  /** Reports an input that the answer left out. The message is printed after the answer, and the exit code becomes 2. */
  readonly miss: (message: Message) => void;
}

export interface FlagValues {
  readonly has: (name: string) => boolean;
  readonly text: (name: string) => string | undefined;
  readonly number: (name: string) => number | undefined;
  /** Returns all values of a repeatable flag, in the order given. */
  readonly all: (name: string) => readonly string[];
}

export interface Command {
  readonly name: string;
  /** The text after the command's name in the usage line. */
  readonly operands: string;
  readonly about: Template;
  /** The example invocations that the help shows below the flags. */
  readonly examples: readonly { readonly line: string; readonly about: Template }[];
  readonly flags: readonly Flag[];
  /** The meanings of the exit codes 0 and 1. A command without `findings` never exits with 1. */
  readonly exits: { readonly clean: Template; readonly findings?: Template };
  /** True if the help does not list the command. */
  readonly hidden?: boolean;
  /** Runs the command. The caller prints a refusal on standard error and exits with code 2. */
  readonly run: (call: Call) => Promise<ExitCode | Refusal>;
}

/** The reason why the arguments or the input cannot be used, with advice. It is returned, never thrown. */
export interface Refusal {
  /** The message. A plain string is already in the user's language. */
  readonly refused: Message | string;
}

export function refuse(refused: Message | string): Refusal {
  return { refused };
}

export function isRefusal(value: unknown): value is Refusal {
  return typeof value === 'object' && value !== null && 'refused' in value;
}
