/** Reads the flags of `size` and `design` that stand in for keys of a plan. */

import { type Message, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { parseFile } from '../../base/text/parse';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { planTree } from '../../input/formats/plan/keys';
import {
  dataMeasures,
  readDataKind,
  type SizeKind,
  sizeKeys,
  sizeKinds,
} from '../../input/formats/plan/other-sizes';
import { type PlanFile, readPlan } from '../../input/formats/plan/read';
import { typedEntry } from '../../input/formats/plan/typed';
import { childOf } from '../../input/formats/schema/key-spec';
import { removals } from './field';

const keyByFlag = {
  ...Object.fromEntries(sizeKinds.map((kind) => [dataMeasures[kind].flag, `workload.${kind}`])),
  growth: 'workload.growth',
  qps: 'workload.qps',
  'qps-growth': 'workload.qpsGrowth',
  survive: 'objectives.survive',
  catalogue: 'catalogue',
  environment: 'environment',
} as const;

type FlagName = keyof typeof keyByFlag | (typeof dataMeasures)[SizeKind]['flag'] | 'data-kind';

/** The typed text of each flag. `set` has a text `KEY=VALUE` for any key of the plan. */
export type PlanFlags = Readonly<Partial<Record<FlagName, string | undefined>>> & {
  readonly set?: readonly string[] | undefined;
};

/** The flags that give the amount of data. */
export const sizeFlags = sizeKinds.map((kind) => dataMeasures[kind].flag);

const planName = 'topology.plan.yaml';

const messages = {
  located: tr('{where}: {problem}'),
  noValue: tr('Write KEY=VALUE with a key of the plan file, such as hardware.tikv.disk=4TB.'),
  twoSizes: tr('--{size} and --{second} both give the amount of data. Leave out one of them.'),
  noAmount: tr('--data-kind says what --data measures, so it needs --data.'),
};

/**
 * Returns the keys and values that the flags set in a plan. Refuses a value that is invalid or has two meanings. With
 * `namesFlag`, the refusal begins with the flag.
 */
export function flagEntries({ set = [], ...named }: PlanFlags, namesFlag = true): Result<PlanEntry[]> {
  const refusal = (where: string, problem: Message): Result<never> =>
    namesFlag ? refused(messages.located, { where, problem }) : { ok: false, problem };
  const flags: Record<string, string | undefined> = { ...named };
  // As with any flag, the last value of a key counts.
  const entryByKey = new Map<string, PlanEntry>();
  for (const text of set) {
    const [, key, value] = /^([^=]+)=(.*\S.*)$/.exec(text) ?? [];
    if (key === undefined || value === undefined) return refusal(`--set ${text}`, message(messages.noValue));
    // A key that has a flag means the same as that flag.
    const flag = Object.entries(keyByFlag).find(([, flagKey]) => flagKey === key)?.[0];
    const isCollection = /^\s*[[{]/.test(value);
    if (flag !== undefined && !isCollection) {
      flags[flag] = value;
      continue;
    }
    const path = keyPath(key, isCollection);
    entryByKey.set(path.join('.'), isCollection ? { path, yaml: value.trim() } : typedEntry(path, value));
  }
  const setEntries = [...entryByKey.values()];
  // Some keys are valid only together, such as the shares of the statements. So a single one is blamed only if all fail.
  const setProblem = problemOf(...setEntries);
  if (setProblem !== undefined) {
    const isBlamed = (entry: PlanEntry) => problemOf(entry)?.template === setProblem.template;
    const where = `--set ${setEntries.find(isBlamed)?.path.join('.') ?? ''}`.trim();
    return refusal(where, setProblem);
  }
  const [size, second] = sizeFlags.filter((flag) => flags[flag] !== undefined);
  if (size !== undefined && second !== undefined) return refused(messages.twoSizes, { size, second });
  const kind = readDataKind(named['data-kind']);
  if (!kind.ok) return refusal('--data-kind', kind.problem);
  if (named['data-kind'] !== undefined && named.data === undefined) return refused(messages.noAmount, {});
  const keys: Readonly<Record<string, string>> = { ...keyByFlag, data: `workload.${kind.result}` };
  // A size flag replaces the plan's amount of data, so the other keys for that amount are removed.
  const entries: PlanEntry[] = removals(...sizeKeys.filter((key) => size && key !== keys[size]));
  for (const [flag, key] of Object.entries(keys)) {
    const text = flags[flag];
    if (text === undefined) continue;
    // Accept `nothing`, which is the word that the `new` command uses for `none`.
    const entry = typedEntry(key.split('.'), flag === 'survive' && text === 'nothing' ? 'none' : text);
    const problem = problemOf(entry);
    if (problem !== undefined) return refusal(`--${flag}`, problem);
    entries.push(entry);
  }
  return { ok: true, result: [...entries, ...setEntries] };
}

/** No key of a plan has this many parts, so a longer one is refused for its first parts. */
const maxKeyParts = 12;

/**
 * Splits a key at its dots, except inside the name of a machine or a label. A machine's name ends before the key that
 * is set for it, as in `hosts.10.1.1.11.cpu`. Any part may also be in quotes.
 */
function keyPath(key: string, isCollection: boolean): string[] {
  const parts: readonly string[] = key.match(/(?<=^|\.)(?:"[^"]*"(?=\.|$)|[^.]*)/g) ?? [];
  const unquoted = (path: readonly string[]) =>
    path.slice(0, maxKeyParts).map((part) => part.replace(/^"(.*)"$/, '$1'));
  if (parts[0] !== 'hosts' || parts.length < 3) return unquoted(parts);
  const machineKeys = childOf(childOf(planTree, 'hosts'), 'machine');
  const isKey = (part: string, index: number) => index > 1 && childOf(machineKeys, part) !== undefined;
  const labelsAt = parts.indexOf('labels', 2);
  if (labelsAt > 0 && labelsAt < parts.length - 1)
    return unquoted([
      'hosts',
      parts.slice(1, labelsAt).join('.'),
      'labels',
      parts.slice(labelsAt + 1).join('.'),
    ]);
  // Without a known key, a map is the whole entry of the machine. A single value has a misspelt key.
  const keyAt = parts.some(isKey) ? parts.findLastIndex(isKey) : parts.length - Number(!isCollection);
  return unquoted(['hosts', parts.slice(1, keyAt).join('.'), ...parts.slice(keyAt)]);
}

/** Returns why the entries are no valid plan, or undefined if they are one. */
function problemOf(...entries: readonly PlanEntry[]): Message | undefined {
  const text = withPlanEntries(planName, '', entries);
  return text.ok ? readPlan(parseFile(planName, text.result)).findings[0]?.message : text.problem;
}

/** Reads a plan that has nothing but these entries. */
export function planOfEntries(entries: readonly PlanEntry[]): PlanFile {
  const text = withPlanEntries(
    planName,
    '',
    entries.filter(({ yaml }) => yaml !== ''),
  );
  return readPlan(parseFile(planName, text.ok ? text.result : ''));
}
