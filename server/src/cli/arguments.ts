/** This module splits the arguments of a command into flags and operands, and validates the values of the flags. */

import { parseArgs } from 'node:util';
import { message } from '#core/base';
import { intendedWord, shownWords } from '#core/input';
import { type Flag, type FlagValues, refuse, type UsageRefusal } from './command';
import { cliMessages } from './messages';
import { settingAdvice } from './workload-flags';

export interface CommandArguments {
  /** The arguments that are neither flags nor their values, such as paths. */
  readonly operands: readonly string[];
  readonly flags: FlagValues;
}

/** Parses the arguments after a command's name. Returns a refusal with advice for the first invalid one. */
export function readArguments(
  command: string,
  flags: readonly Flag[],
  argv: readonly string[],
): CommandArguments | UsageRefusal {
  // The values of each flag, by its name. A switch has no value and is recorded as `true`.
  const values = new Map<string, (string | true)[]>();
  const operands: string[] = [];
  for (const token of tokenize(flags, argv)) {
    if (token.kind === 'positional') operands.push(token.value);
    if (token.kind !== 'option') continue;
    const flag = flags.find(({ name }) => name === token.name);
    if (flag === undefined) return refuseUnknownFlag(command, token.rawName, flags);
    const refusal = refuseInvalidValue(flag, token.rawName, token.value, token.inlineValue === true);
    if (refusal !== undefined) return refusal;
    const earlier = values.get(flag.name) ?? [];
    const flagValues = [...earlier, token.value ?? (true as const)];
    if (!flag.repeatable && !flag.isCommaList && new Set(flagValues).size > 1)
      return refuse(
        message(cliMessages.repeatedFlag, { flag: `--${flag.name}`, values: flagValues.join(', ') }),
      );
    if (flag.setsKey) values.set('set', [...(values.get('set') ?? []), `${flag.setsKey}=${token.value}`]);
    values.set(flag.name, flag.isCommaList ? [flagValues.join(',')] : flagValues);
  }
  return { operands, flags: toFlagValues(values) };
}

/** Splits the arguments into tokens. Strict mode is off, so that the caller can report errors in the user's language. */
function tokenize(flags: readonly Flag[], argv: readonly string[]) {
  const options = Object.fromEntries(
    flags.map(({ name, short, type }) => [
      name,
      { type: type === 'switch' ? ('boolean' as const) : ('string' as const), ...(short ? { short } : {}) },
    ]),
  );
  return parseArgs({ args: [...argv], options, strict: false, allowPositionals: true, tokens: true }).tokens;
}

function refuseUnknownFlag(command: string, flag: string, flags: readonly Flag[]): UsageRefusal {
  const setting = flags.some(({ name }) => name === 'set') ? settingAdvice(command, flag) : undefined;
  if (setting !== undefined) return refuse(setting);
  const visibleNames = flags.filter(({ hidden }) => hidden !== true).map(({ name }) => name);
  const similarName = intendedWord(flag.replace(/^-+/, ''), visibleNames);
  if (similarName === undefined) return refuse(message(cliMessages.unknownFlag, { flag, command }));
  return refuse(message(cliMessages.unknownFlagNear, { flag, near: `--${similarName}` }));
}

function refuseInvalidValue(
  flag: Flag,
  typedName: string,
  value: string | undefined,
  isAfterEqualsSign: boolean,
): UsageRefusal | undefined {
  if (flag.type === 'switch') {
    return value === undefined
      ? undefined
      : refuse(message(cliMessages.surplusValue, { flag: typedName, value }));
  }
  // In `--format --lang en`, the next flag is not a value. A value that starts with `--` must follow an `=`.
  if (value === undefined || value === '' || (!isAfterEqualsSign && value.startsWith('--'))) {
    const expected = (flag.values && shownWords(flag.values).join(', ')) ?? flag.placeholder ?? 'N';
    return refuse(message(cliMessages.missingValue, { flag: typedName, values: expected }));
  }
  if (flag.values !== undefined && !flag.values.includes(value)) {
    const ownProblem = flag.problemOf?.(value);
    if (ownProblem !== undefined) return refuse(ownProblem);
    const problem = message(cliMessages.wrongValue, {
      flag: typedName,
      value,
      values: shownWords(flag.values).join(', '),
    });
    const near = intendedWord(value, flag.values);
    return refuse(near === undefined ? problem : message(cliMessages.withSuggestion, { problem, near }));
  }
  if (flag.type === 'number' && !/^[1-9]\d{0,8}$/.test(value)) {
    return refuse(message(cliMessages.wrongNumber, { flag: typedName, value }));
  }
  return undefined;
}

function toFlagValues(values: ReadonlyMap<string, readonly (string | true)[]>): FlagValues {
  const allValues = (name: string) => (values.get(name) ?? []).filter((value) => value !== true);
  const lastValue = (name: string) => allValues(name).at(-1);
  return {
    has: (name) => values.has(name),
    text: lastValue,
    number: (name) => (lastValue(name) === undefined ? undefined : Number(lastValue(name))),
    all: allValues,
  };
}
