/** This module finds the command in the arguments of `regionwise`, and runs it or prints the help. */

import { type Message, message, nearest, render, withoutUrlSecrets } from '#core/base';
import { planKeyAt } from '#core/input';
import { version } from '../version';
import { readArguments } from './arguments';
import { type CliCommand, isRefusal, refuse, type UsageRefusal } from './command';
import { commandGroups, commands, listedCommands } from './commands';
import { explain } from './commands/explain';
import { type ExitCode, exitCode } from './exit';
import { harmOfOutputs } from './files/protected';
import { expandWildcards } from './files/spelling';
import { commonFlags, versionFlag } from './flags';
import { exitCodeOf } from './gate';
import { commandHelp, programHelp } from './help';
import { languageOf } from './language';
import { cliMessages } from './messages';
import { type ColorChoice, createStyle } from './style';
import type { Terminal } from './terminal';

/** Runs one invocation of `regionwise` and returns its exit code. `argv` has the arguments after the program's name. */
export async function run(argv: readonly string[], terminal: Terminal): Promise<ExitCode> {
  const language = languageOf(argv, terminal.env);
  const result = await dispatch(argv, terminal);
  if (!isRefusal(result)) return result;
  const { refused } = result;
  printError(typeof refused === 'string' ? refused : render(refused, language), terminal);
  return exitCode.unusable;
}

/** Prints an error. Passwords in URLs are masked, because an error may repeat an argument. */
function printError(text: string, terminal: Terminal): void {
  terminal.err(`regionwise: ${withoutUrlSecrets(text)}\n`);
}

async function dispatch(argv: readonly string[], terminal: Terminal): Promise<ExitCode | UsageRefusal> {
  const commandIndex = indexOfCommand(argv);
  const name = argv[commandIndex];
  if (name === undefined) return runWithoutCommand(argv, terminal);
  // Flags may come before the command: `regionwise --lang zh-cn check …`.
  const otherArguments = [...argv.slice(0, commandIndex), ...argv.slice(commandIndex + 1)];
  if (name === 'help') return runHelp(otherArguments, terminal);
  const command = commands.find((candidate) => candidate.name === name);
  if (command === undefined) return refuseUnknownCommand(name);
  return runCommand(command, otherArguments, terminal);
}

/** Returns the index of the first word that is neither a flag nor the value of a common flag, or -1. */
function indexOfCommand(argv: readonly string[]): number {
  const takesValue = (word: string) =>
    commonFlags.some(({ name, type }) => type !== 'switch' && word === `--${name}`);
  return argv.findIndex((word, index) => !word.startsWith('-') && !takesValue(argv[index - 1] ?? ''));
}

async function runCommand(command: CliCommand, argv: readonly string[], terminal: Terminal) {
  const parsed = readArguments(command.name, [...command.flags, ...commonFlags], argv);
  if (isRefusal(parsed)) return parsed;
  const language = languageOf(argv, terminal.env);
  const outputStyle = createStyle(colorChoice(parsed.flags.text('color')), terminal);
  if (parsed.flags.has('help')) {
    terminal.out(commandHelp(command, outputStyle, language));
    return exitCode.clean;
  }
  const skippedInputs: Message[] = [];
  const reportSkippedInput = (message: Message) => void skippedInputs.push(message);
  const { operands, flags } = parsed;
  const paths = await expandWildcards(operands, terminal.cwd);
  const call = {
    command: command.name,
    paths,
    flags,
    language,
    style: outputStyle,
    terminal,
    reportSkippedInput,
  };
  const harm = await harmOfOutputs(command.flags, call);
  if (harm !== undefined) return refuse(harm);
  if (command.name !== 'lsp') terminal.ticker?.start(command.name);
  const result = await command.run(call);
  for (const message of skippedInputs) printError(render(message, language), terminal);
  if (isRefusal(result)) return result;
  return skippedInputs.length > 0 || result.isIncomplete
    ? exitCode.unusable
    : exitCodeOf(command, result, flags);
}

/** Handles `regionwise` without a command. Prints the version or the help, and exits with 2 if neither was requested. */
function runWithoutCommand(argv: readonly string[], terminal: Terminal): ExitCode | UsageRefusal {
  const parsed = readArguments('', [...commonFlags, versionFlag], argv);
  if (isRefusal(parsed)) return parsed;
  if (parsed.flags.has('version')) {
    terminal.out(`${version}\n`);
    return exitCode.clean;
  }
  const outputStyle = createStyle(colorChoice(parsed.flags.text('color')), terminal);
  const isHelpRequested = parsed.flags.has('help');
  (isHelpRequested ? terminal.out : terminal.err)(
    programHelp(commandGroups, outputStyle, languageOf(argv, terminal.env)),
  );
  return isHelpRequested ? exitCode.clean : exitCode.unusable;
}

async function runHelp(argv: readonly string[], terminal: Terminal): Promise<ExitCode | UsageRefusal> {
  // `explain` prints the keys of a plan file, also as JSON. `network` is a key too, but the command comes first.
  const topic = argv[indexOfCommand(argv)] ?? '';
  const isKey = commands.every(({ name }) => name !== topic) && planKeyAt(topic.split(/[.[]/, 1));
  if (topic === 'plan' || isKey) return runCommand(explain, argv, terminal);
  const parsed = readArguments('help', commonFlags, argv);
  if (isRefusal(parsed)) return parsed;
  const [name] = parsed.operands;
  if (name === undefined) return runWithoutCommand(['--help', ...argv], terminal);
  const command = commands.find((candidate) => candidate.name === name);
  if (command === undefined) return refuseUnknownCommand(name, 'plan');
  const outputStyle = createStyle(colorChoice(parsed.flags.text('color')), terminal);
  terminal.out(commandHelp(command, outputStyle, languageOf(argv, terminal.env)));
  return exitCode.clean;
}

function refuseUnknownCommand(command: string, otherWord = 'help'): UsageRefusal {
  const visibleNames = listedCommands.map(({ name }) => name);
  const similarName = nearest(command, [...visibleNames, otherWord]);
  if (similarName === undefined) return refuse(message(cliMessages.unknownCommand, { command }));
  return refuse(message(cliMessages.unknownCommandNear, { command, near: similarName }));
}

/** Converts the value of `--color`, which has already been validated. */
function colorChoice(value: string | undefined): ColorChoice {
  return value === 'always' || value === 'never' ? value : 'auto';
}
