/** Implements `import --update`: writes new measurements into an existing plan. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { checkedText } from '../../base/text/edit/checked-edits';
import { applyEdits, setPath } from '../../base/text/edit/edit';
import { isJson } from '../../base/text/edit/keep-json';
import { parseFile } from '../../base/text/parse';
import type { Edit, ParsedFile, YamlNode } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import type { Day } from '../../base/units/day';
import { parseQuantity } from '../../base/units/parse-quantity';
import { withPlanEntries } from '../../input/formats/plan/entries';
import { keysOutranking } from '../../input/formats/plan/key-facts';
import { planKeyAt } from '../../input/formats/plan/key-paths';
import { sizeKeys } from '../../input/formats/plan/other-sizes';
import { writtenAt } from '../plan/field';
import {
  growthKeys,
  isUserWritten,
  measuredAt,
  userWrittenKey,
  valueAt,
  withComment,
  withoutKeys,
  withWorkloadLines,
} from './measured-values';
import { amountKeys, type PlanUpdate, planOf, withMeasurementDay } from './measurement-day';

const messages = {
  notYaml: tr(
    '{path} is not a plan file in valid YAML, so it was not updated.<cli> Run regionwise check on it.</cli>',
  ),
  kept: tr(
    '{key} was not set to {value}, because the plan file has its own {own}. Delete that to use the measured value.',
  ),
  raised: tr('workload.qps was raised from {before} to {value}, because the measured peak is higher.'),
};

const [amountKey, meanKey, qpsKey] = ['workload.sizeOnDisk', 'observed.storeUsed', 'workload.qps'];

const keysTiedTo = (key: string) => planKeyAt(key.split('.'))?.spec?.tiedTo ?? [];

/**
 * Copies the measured values from a new import's plan into the old plan. Replaces values that have a measurement
 * comment, and adds missing ones; all other bytes are unchanged. A value without that comment is the user's, and is
 * kept with a warning. Returns a message if the old text is not a valid YAML map, or if an edit would damage it.
 * In a plan with `asOf`, the amount of data is always replaced, and a higher peak always replaces the QPS.
 * With `today`, a new amount of data also moves `asOf`.
 */
export function updatePlan(
  path: string,
  oldText: string,
  newText: string,
  today?: Day,
): PlanUpdate | Message {
  const { documents, problems } = parseFile(path, oldText);
  const root = documents[0]?.root;
  if (problems.length > 0 || documents.length > 1 || (root !== undefined && asMap(root) === undefined))
    return message(messages.notYaml, { path });
  const measurements = keysOf(parseFile(path, newText).documents[0]?.root).flatMap((key) => {
    const measured = measuredAt(newText, key);
    return measured ? { key, ...measured } : [];
  });
  if (root === undefined) {
    const added = measurements.map(({ key, value }) => ({ key, after: value }));
    return { text: `${oldText.trimEnd()}\n${newText}`.trimStart(), changes: added, warnings: [] };
  }
  const changes: PlanUpdate['changes'][number][] = [];
  const warnings: Message[] = [];
  const ownKeys: string[] = [];
  const oldPlan = planOf(path, oldText);
  const record = (key: string, after: string) => {
    const before = writtenAt(oldPlan, key);
    if (before || after) changes.push({ key, ...(before && { before }), after });
  };
  const keep = (key: string, value: string, own: string) => {
    if (!isSameFigure(writtenAt(oldPlan, key), value))
      warnings.push(message(messages.kept, { key, value, own }));
  };
  // An amount with a date is a measurement, whoever has written it.
  const isOwn = (key: string) => isUserWritten(oldText, key) && !(oldPlan.asOf && amountKeys.includes(key));
  let text = oldText;
  // A value must not change without the keys that it is tied to.
  const isStale = (key: string) =>
    measuredAt(text, key) !== undefined && measuredAt(newText, key) === undefined;
  for (const { key, value, comment } of measurements) {
    const rivals = [sizeKeys, growthKeys, [meanKey]].find((keys) => keys.includes(key));
    if (rivals !== undefined) {
      const tied = key === amountKey ? [meanKey] : keysTiedTo(key);
      const own = [...rivals, ...tied].find(isOwn) ?? keysTiedTo(key).find(isStale);
      if (key !== meanKey) ownKeys.push(...[...rivals, ...tied].filter(isOwn));
      // The caller compares the user's growth with the history, and warns only if they differ.
      if (own !== undefined && !growthKeys.includes(own)) keep(key, value, own);
      if (own !== undefined) continue;
      const written = withValueInstead(path, text, key, rivals, value);
      if (!written.ok) return written.problem;
      text = withComment(written.result, key, comment);
      for (const one of rivals) record(one, one === key ? value : '');
      continue;
    }
    // A number of nodes changes only together with a mean over those nodes.
    const isNumberOfNodes = key.startsWith('observed.nodes.');
    if (isNumberOfNodes && !changes.some((change) => keysTiedTo(change.key).includes(key))) continue;
    const tied = [key, ...keysOutranking(key), ...keysTiedTo(key)];
    const blockingKey =
      tied.map((tiedKey) => userWrittenKey(oldText, tiedKey)).find(Boolean) ?? tied.find(isStale);
    const old = measuredAt(text, key);
    const file = parseFile(path, text);
    const block = { path, text, start: 0 };
    const edits =
      old === undefined
        ? addKey(file, key, value, comment)
        : [{ at: { block, from: old.from, to: old.to }, newText: value + old.space + comment }];
    if (blockingKey !== undefined || edits.length === 0) {
      const raised = key === qpsKey ? withRaisedQps(path, text, value) : undefined;
      if (raised === undefined) keep(key, value, blockingKey ?? key);
      else if (!raised.ok) return raised.problem;
      else {
        text = withComment(raised.result, key, comment);
        warnings.push(message(messages.raised, { before: writtenAt(oldPlan, key), value }));
        record(key, value);
      }
      continue;
    }
    const updated = checkedText(file, edits);
    if (!updated.ok) return updated.problem;
    record(key, value);
    text = updated.result;
  }
  const isWritten = (key: string) => changes.some((change) => change.key === key);
  if (isWritten(amountKey) && !isWritten(meanKey)) {
    // The older used space of a store would outrank the new amount.
    const removed = withoutKeys(path, text, [meanKey]);
    if (!removed.ok) return removed.problem;
    text = removed.result;
    record(meanKey, '');
  }
  const update = { text, changes, warnings, ownKeys };
  return today === undefined ? update : withMeasurementDay(path, update, today);
}

/** Returns true for the warning that a QPS of the user was replaced. */
export function saysQpsWasRaised({ template }: Message): boolean {
  return template === messages.raised;
}

/** Returns the plan with a measured peak in place of its own QPS, or undefined if that is at least as high. */
function withRaisedQps(path: string, text: string, peak: string): Result<string> | undefined {
  const { workload, observed } = planOf(path, text);
  const [planned, measured] = [workload.qps?.value.mid, parseQuantity(peak, 'rate')];
  if (planned === undefined || !measured.ok || measured.value.mid <= planned) return undefined;
  // A CPU use that the user wrote stays, and was measured at the old QPS.
  const lacksQps =
    !observed.qps && ['tidbCpu', 'tikvCpu'].some((key) => isUserWritten(text, `observed.${key}`));
  return withPlanEntries(path, text, [
    { path: qpsKey.split('.'), yaml: peak },
    ...(lacksQps ? [{ path: ['observed', 'qps'], yaml: String(planned) }] : []),
  ]);
}

/** Returns true if two values are equal, however they are spelled. A measured one has about three digits. */
function isSameFigure(own: string, measured: string): boolean {
  const isSameIn = (dimension: 'count' | 'bytes' | 'share') => {
    const [one, other] = [parseQuantity(own, dimension), parseQuantity(measured, dimension)];
    return one.ok && other.ok && Math.abs(one.value.mid - other.value.mid) <= 0.005 * other.value.mid;
  };
  return own === measured || (['count', 'bytes', 'share'] as const).some(isSameIn);
}

/**
 * Writes the amount or the growth in place of the other keys that can state it. Releases up to 0.5.0 wrote a measured
 * `workload.data`, and those up to 0.7.0 a measured `workload.growth`.
 */
function withValueInstead(
  path: string,
  text: string,
  key: string,
  rivals: readonly string[],
  value: string,
): Result<string> {
  const stated = [key, ...rivals].find((one) => valueAt(text, one)) ?? key;
  const entry = { path: key.split('.'), yaml: value, insteadOf: stated.replace(/.*\./, '') };
  const written = withPlanEntries(path, withWorkloadLines(text), [entry]);
  return written.ok
    ? withoutKeys(
        path,
        written.result,
        rivals.filter((one) => one !== key),
      )
    : written;
}

/** Returns the dotted keys of all scalars and ranges in block maps, such as `workload.qps`. */
function keysOf(node: YamlNode | undefined): string[] {
  if (node?.kind !== 'map' || node.flow) return [];
  return node.pairs.flatMap(({ key, value }) =>
    value?.kind === 'scalar' || asMap(value)?.flow
      ? key.text
      : keysOf(value).map((innerKey) => `${key.text}.${innerKey}`),
  );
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
