/** Holds the codes and messages of the findings in plans, scenarios and settings. */

import type { Finding } from '../../../base/findings/finding';
import { newFinding } from '../../../base/findings/finding';
import { type MessageArguments, type Template, tr } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';

/**
 * The finding codes of one kind of file, such as `plan/wrong-type`. Each field is named after what is wrong with a
 * key or a value.
 */
export interface Codes {
  readonly unknownKey: string;
  readonly type: string;
  readonly quantity: string;
  readonly ambiguous: string;
  readonly dimension: string;
  readonly interval: string;
  readonly value: string;
}

export function codesOf(file: 'plan' | 'scenario' | 'settings'): Codes {
  return {
    unknownKey: `${file}/unknown-key`,
    type: `${file}/wrong-type`,
    quantity: `${file}/bad-quantity`,
    // Only plans have counts and prices, which are the figures that can have two meanings.
    ambiguous: 'plan/ambiguous-figure',
    dimension: `${file}/wrong-dimension`,
    interval: `${file}/bad-interval`,
    value: `${file}/bad-value`,
  };
}

/**
 * Returns a finding with the severity `error`. Every fault in a plan, a scenario or the settings is an error, because
 * the value would otherwise be silently ignored.
 */
export function schemaError(
  code: string,
  at: Place,
  template: Template,
  args: MessageArguments = {},
): Finding {
  const clippedArgs = Object.entries(args).map(([name, value]) => [name, clipped(value)] as const);
  return newFinding(code, 'error', at, template, { args: Object.fromEntries(clippedArgs) });
}

/** The maximum length of an argument in a message. It is high enough that a list of allowed words is never cut. */
const maxArgumentLength = 300;

function clipped(value: MessageArguments[string]): MessageArguments[string] {
  return typeof value === 'string' && value.length > maxArgumentLength
    ? `${value.slice(0, maxArgumentLength)}…`
    : value;
}

/** The messages. Where a message has two forms, `near` suggests a similar valid text, and `plain` has no suggestion. */
export const messages = {
  'no-number': {
    plain: tr('“{text}” is not a quantity; write a number with its unit, such as {example}'),
    near: tr('“{text}” is not a quantity; did you mean {near}?'),
  },
  'no-unit': {
    plain: tr('“{text}” has no unit; write it as in {example}'),
    near: tr('“{text}” has no unit; did you mean {near}?'),
  },
  'unclear-comma': {
    plain: tr('The comma in “{text}” is unclear; write it as in {example}'),
    near: tr('The comma in “{text}” is unclear; did you mean {near}?'),
  },
  'unknown-unit': {
    plain: tr('“{unit}” is not a unit here; write it as in {example}'),
    near: tr('“{unit}” is not a unit; did you mean {near}?'),
  },
  'wrong-dimension': {
    plain: tr('“{text}” has the wrong kind of unit; expected a value such as {example}'),
    near: tr('“{text}” has the wrong kind of unit; did you mean {near}?'),
  },
  rows: tr(
    'How large is a row with its indexes? Multiply “{text}” by that size. With rows of 1 kB, write “{example}”',
  ),
  bitsOrBytes: tr('Is “{text}” in bits or in bytes? Write “{bits}” or “{bytes}”'),
  ambiguous: tr('“{text}” is read as {used}, but may mean {other}. Write “{used}” or “{other}”'),
  splitNumber: tr('Inside braces, YAML ends the value at the comma of “{text}”. Write it without a comma'),
  onlyUsd: tr('“{text}” is not in USD. Only the keys of `prices` take other currencies'),
  notAQuantity: tr('Expected a quantity, such as {example}'),
  negative: tr('“{text}” is negative; the least is {least}'),
  tooSmall: tr('“{text}” is too small; the minimum is {least}'),
  tooLarge: tr('“{text}” is larger than anything that exists; the limit is {most}. Is the unit correct?'),
  intervalKey: tr('An interval has the keys low, mid and high, not “{key}”'),
  intervalMissing: tr('An interval needs low, mid and high; {missing} is missing'),
  intervalMixed: tr('low, mid and high must be the same kind of quantity'),
  intervalOrder: tr('low, mid and high must be in ascending order: {low}, {mid}, {high}'),
  unknownKey: {
    plain: tr('“{key}” is not a key of {where}; the keys are {known}'),
    near: tr('“{key}” is not a key of {where}; did you mean “{near}”?'),
  },
  badWord: {
    plain: tr('“{text}” is not one of {known}'),
    near: tr('“{text}” is not one of {known}; did you mean “{near}”?'),
  },
  badText: tr('“{text}” is not allowed here; an example: {example}'),
  badInteger: tr('Expected a whole number from {min} to {max}, not “{text}”'),
  badBoolean: tr('Expected true or false, not “{text}”'),
  badComparison: tr('“{text}” is not an expectation; write an operator and a value, such as "< {example}"'),
  wantedMap: tr('{where} must be a map of keys and values'),
  wantedList: tr('{where} must be a list (“- …” or “[…]”)'),
  wantedItems: tr('{where} must be a list. Write `{list}`'),
  wantedScalar: tr('{where} must be one value, not a map or list'),
  empty: tr('“{key}” has no value; an example: {example}'),
} as const;
