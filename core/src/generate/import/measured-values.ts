/** Tells the measured values of a plan from those that the user wrote. A measured value has a comment with its source. */

import type { Result } from '../../base/result';
import { lineBreakOf } from '../../base/text/edit/edit';
import { isJson } from '../../base/text/edit/keep-json';
import { parseFile } from '../../base/text/parse';
import type { Pair } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { withPlanEntries } from '../../input/formats/plan/entries';
import { removals } from '../plan/field';

/** Matches the comment that marks a value as measured, in English or Chinese. */
const measurementComment =
  /([ \t]+)(# (?:From |来源：)?(?:(?:PD|Prometheus|CSV)[,，][^\r\n]*\d{4}-\d\d-\d\d|SHOW GLOBAL STATUS[,，])[^\r\n]*)/;

export const growthKeys = ['workload.growth', 'workload.growthOnDisk'];

const restOfLine = (text: string, from: number) => /^[^\r\n]*/.exec(text.slice(from))?.[0] ?? '';

/** Returns the pairs on the path to a key, as far as the plan has them. Aliases and merges are not followed. */
function pairsTo(text: string, key: string): Pair[] {
  const pairs: Pair[] = [];
  let node = parseFile('plan.yaml', text).documents[0]?.root;
  for (const name of key.split('.')) {
    const pair =
      node?.kind === 'map' ? node.pairs.findLast((candidate) => candidate.key.text === name) : undefined;
    if (pair === undefined) break;
    pairs.push(pair);
    node = pair.value;
  }
  return pairs;
}

/** Returns the value of a key, if the plan has one. */
export const valueAt = (text: string, key: string) => pairsTo(text, key)[key.split('.').length - 1]?.value;

/** Returns a measured value with its comment and their range, or undefined if the key has no measured value. */
export function measuredAt(text: string, key: string) {
  const node = valueAt(text, key);
  if (node === undefined) return undefined;
  const { from, to } = absolute(node);
  const match = measurementComment.exec(restOfLine(text, to));
  if (match?.index !== 0) return undefined;
  const [[, space = '', comment = ''], value] = [match, text.slice(from, to)];
  // The comment of a growth repeats its middle, so a growth that the user has changed is the user's.
  const rate = growthKeys.includes(key) ? /\d[\d.,]* \w+\/day/.exec(comment)?.[0] : undefined;
  if (rate ? !value.includes(`mid: ${rate}`) : node.kind !== 'scalar') return undefined;
  return { from, to: to + space.length + comment.length, value, space, comment };
}

export const isUserWritten = (text: string, key: string) =>
  valueAt(text, key) !== undefined && !measuredAt(text, key);

/**
 * Returns the user-written key that prevents an update of `key`, or undefined if there is none. This is either `key`
 * itself, or an ancestor that cannot be edited line by line, such as a flow map.
 */
export function userWrittenKey(text: string, key: string): string | undefined {
  if (measuredAt(text, key) !== undefined) return undefined;
  const names = key.split('.');
  const index = pairsTo(text, key).findIndex(
    ({ value }, depth) =>
      value !== undefined &&
      (depth === names.length - 1 ||
        value.kind !== 'map' ||
        (value.flow && !isJson(text)) ||
        value.merges ||
        value.anchor),
  );
  return index < 0 ? undefined : names.slice(0, index + 1).join('.');
}

/** Returns the text without these keys and their comments of a measurement. */
export function withoutKeys(path: string, text: string, keys: readonly string[]): Result<string> {
  return withPlanEntries(
    path,
    keys.reduce((soFar, key) => withComment(soFar, key, ''), text),
    removals(...keys),
  );
}

/** Replaces the comment of a measurement after a value. The user's own comment stays before it. */
export function withComment(text: string, key: string, comment: string): string {
  const node = valueAt(text, key);
  if (node === undefined || isJson(text)) return text;
  const { to } = absolute(node);
  const rest = restOfLine(text, to);
  if (!/^\s*(?:#|$)/.test(rest)) return text;
  const comments = `${rest.replace(measurementComment, '').trimEnd()} ${comment}`.trimEnd();
  return text.slice(0, to) + comments + text.slice(to + rest.length);
}

/** Gives each key of a one-line `workload: { … }` its own line, so that its values can have comments. */
export function withWorkloadLines(text: string): string {
  const node = valueAt(text, 'workload');
  if (node?.kind !== 'map' || !node.flow) return text;
  const { from, to } = absolute(node);
  const [before, comment] = [text.slice(0, from), restOfLine(text, to)];
  if (!/(?:^|\n)workload: +$/.test(before) || !/^\{.*\}$/.test(text.slice(from, to))) return text;
  const lines = node.pairs
    .map(absolute)
    .map((pair) => `${lineBreakOf(text)}  ${text.slice(pair.from, pair.to)}`);
  const spread = before.trimEnd() + comment + lines.join('') + text.slice(to + comment.length);
  return parseFile('plan.yaml', spread).problems.length === 0 ? spread : text;
}
