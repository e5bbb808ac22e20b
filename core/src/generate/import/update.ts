/** Implements `import --update`: writes new measurements into an existing plan. */

import { type Message, message, tr } from '../../base/messages/message';
import { checkedText } from '../../base/text/edit/checked-edits';
import { applyEdits, replaceScalar, setPath } from '../../base/text/edit/edit';
import { isJson } from '../../base/text/edit/keep-json';
import { parseFile } from '../../base/text/parse';
import type { Edit, Pair, ParsedFile, YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { asMap } from '../../base/text/tree/walk';
import type { Day } from '../../base/units/day';
import { keysOutranking } from '../../input/formats/plan/key-facts';
import { planKeyAt } from '../../input/formats/plan/key-paths';
import { sizeKeys } from '../../input/formats/plan/other-sizes';
import { type PlanUpdate, withMeasurementDay } from './measurement-day';

const messages = {
  notYaml: tr('{path} is not a plan file in valid YAML, so it was not updated. Run regionwise check on it.'),
  kept: tr(
    '{key} was not set to {value}, because the plan file has its own {own}. Delete that to use the measured value.',
  ),
};

/** Matches the comment that marks a value as measured, in English or Chinese. */
const measurementComment =
  /^([ \t]+)(# (?:From |来源：)?(?:(?:PD|Prometheus)[,，][^\r\n]*\d{4}-\d\d-\d\d|SHOW GLOBAL STATUS[,，])[^\r\n]*)/;

const keysTiedTo = (key: string) => planKeyAt(key.split('.'))?.spec?.tiedTo ?? [];

/**
 * Copies the measured values from a new import's plan into the old plan. Replaces values that have a measurement
 * comment, and adds missing ones; all other bytes are unchanged. A value without that comment is the user's, and is
 * kept with a warning. Returns a message if the old text is not a valid YAML map, or if an edit would damage it.
 * With `today`, a new amount of data also moves `asOf`.
 */
export function updatePlan(
  path: string,
  oldText: string,
  newText: string,
  today?: Day,
): PlanUpdate | Message {
  const { documents, problems } = parseFile(path, oldText);
  if (problems.length > 0 || documents.length !== 1 || asMap(documents[0]?.root) === undefined)
    return message(messages.notYaml, { path });
  const changes: PlanUpdate['changes'][number][] = [];
  const warnings: Message[] = [];
  let text = withSizeOnDisk(oldText, newText);
  const renamedText = text;
  for (const key of keysOf(parseFile(path, newText).documents[0]?.root)) {
    const measured = measuredAt(newText, key);
    if (measured === undefined) continue;
    const { value, comment } = measured;
    // A number of nodes changes only together with a mean over those nodes.
    const isNumberOfNodes = key.startsWith('observed.nodes.');
    if (isNumberOfNodes && !changes.some((change) => keysTiedTo(change.key).includes(key))) continue;
    const tied = [key, ...keysOutranking(key), ...keysTiedTo(key)];
    // Do not update the key if it or a tied key is user-written or stale. Stale means that the old plan has a
    // measurement of it but the new import has none.
    const isStale = (tiedKey: string) =>
      measuredAt(text, tiedKey) !== undefined && measuredAt(newText, tiedKey) === undefined;
    const blockingKey =
      tied.map((tiedKey) => userWrittenKey(renamedText, tiedKey)).find(Boolean) ?? tied.find(isStale);
    const old = measuredAt(text, key);
    const file = parseFile(path, text);
    const block = { path, text, start: 0 };
    const edits =
      old === undefined
        ? addKey(file, key, value, comment)
        : [{ at: { block, from: old.from, to: old.to }, newText: value + old.space + comment }];
    if (blockingKey !== undefined || edits.length === 0) {
      warnings.push(message(messages.kept, { key, value, own: blockingKey ?? key }));
      continue;
    }
    const updated = checkedText(file, edits);
    if (!updated.ok) return updated.problem;
    changes.push({ key, ...(old === undefined ? {} : { before: old.value }), after: value });
    text = updated.result;
  }
  const update = { text, changes, warnings };
  return today === undefined ? update : withMeasurementDay(path, update, today);
}

/**
 * Renames a measured `workload.data` if the new import has a size on disk to put there. Releases up to 0.5.0 wrote
 * PD's size of the Regions under that key.
 */
function withSizeOnDisk(oldText: string, newText: string): string {
  const key = pairsTo(oldText, 'workload.data')[1]?.key;
  const isOnlySize = sizeKeys.filter((one) => pairsTo(oldText, one).length === 2).length === 1;
  return key &&
    isOnlySize &&
    measuredAt(oldText, 'workload.data') &&
    measuredAt(newText, 'workload.sizeOnDisk')
    ? applyEdits(oldText, replaceScalar(key, 'sizeOnDisk'))
    : oldText;
}

/** Returns the dotted keys of all scalars in block maps, such as `workload.qps`. */
function keysOf(node: YamlNode | undefined): string[] {
  if (node?.kind !== 'map' || node.flow) return [];
  return node.pairs.flatMap(({ key, value }) =>
    value?.kind === 'scalar' ? key.text : keysOf(value).map((innerKey) => `${key.text}.${innerKey}`),
  );
}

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

/** Returns a measured value with its comment and their range, or undefined if the key has no measured value. */
function measuredAt(text: string, key: string) {
  const node = pairsTo(text, key)[key.split('.').length - 1]?.value;
  if (node?.kind !== 'scalar') return undefined;
  const { from, to } = absolute(node);
  const [, space = '', comment] = measurementComment.exec(text.slice(to)) ?? [];
  if (comment === undefined) return undefined;
  return { from, to: to + space.length + comment.length, value: text.slice(from, to), space, comment };
}

/**
 * Returns the user-written key that prevents an update of `key`, or undefined if there is none. This is either `key`
 * itself, or an ancestor that cannot be edited line by line, such as a flow map.
 */
function userWrittenKey(text: string, key: string): string | undefined {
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

/**
 * Returns the edits that add a key. There are none if other YAML would follow the value on its line, because the
 * comment would hide it. JSON gets no comment.
 */
function addKey({ text, documents }: ParsedFile, key: string, value: string, comment: string): Edit[] {
  const root = asMap(documents[0]?.root);
  const placeholder = 'REGIONWISE_VALUE';
  const edits = root === undefined ? [] : setPath(root, key.split('.'), placeholder);
  const filledWith = (yaml: string) =>
    edits.map(({ at, newText }) => ({ at, newText: newText.replace(placeholder, () => yaml) }));
  if (isJson(text)) return filledWith(value);
  const endsLine = new RegExp(`${placeholder}[ \\t]*(?:#|$)`, 'm').test(applyEdits(text, edits));
  return endsLine ? filledWith(`${value} ${comment}`) : [];
}
