/** Reads the flags that stand in for keys of a plan. */

import { type Message, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { parseFile } from '../../base/text/parse';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { keyPath, printKeyPath } from '../../input/formats/plan/key-paths';
import {
  dataMeasures,
  readDataKind,
  type SizeKind,
  sizeKeys,
  sizeKinds,
} from '../../input/formats/plan/other-sizes';
import { type ParsedPlan, readPlan } from '../../input/formats/plan/read';
import { typedEntry } from '../../input/formats/plan/typed';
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

const growthOnDisk = 'workload.growthOnDisk';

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
  // A refusal names a flag as it was typed, because most commands have only `--set`.
  const typedNames = new Map<string, string>();
  const typed = (flag: string) => typedNames.get(flag) ?? flag;
  for (const text of set) {
    const [, key, value] = /^([^=]+)=(.*\S.*)$/.exec(text) ?? [];
    if (key === undefined || value === undefined) return refusal(`--set ${text}`, message(messages.noValue));
    // A key that has a flag means the same as that flag.
    const flag = Object.entries(keyByFlag).find(([, flagKey]) => flagKey === key)?.[0];
    const isCollection = /^\s*[[{]/.test(value);
    if (flag !== undefined && !isCollection) {
      flags[flag] = value;
      typedNames.set(flag, `set ${key}`);
      continue;
    }
    const path = keyPath(key, isCollection);
    entryByKey.set(path.join('.'), isCollection ? { path, yaml: value.trim() } : typedEntry(path, value));
  }
  const setEntries = [...entryByKey.values()];
  // Some keys are valid only together, such as the shares of the statements. So a single one is blamed only if all fail.
  const setProblem = problemOf(...setEntries);
  if (setProblem !== undefined) {
    const isBlamed = (entry: PlanEntry) => problemOf(entry)?.template.en === setProblem.template.en;
    const where = `--set ${printKeyPath(setEntries.find(isBlamed)?.path ?? [])}`.trim();
    return refusal(where, setProblem);
  }
  const [size, second] = sizeFlags.filter((flag) => flags[flag] !== undefined);
  if (size !== undefined && second !== undefined)
    return refused(messages.twoSizes, { size: typed(size), second: typed(second) });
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
    if (problem !== undefined) return refusal(`--${typed(flag)}`, problem);
    entries.push(entry);
  }
  // A plan has one growth of the data, and `--growth` outranks the other.
  const onDisk = entryByKey.get(growthOnDisk);
  if (flags.growth !== undefined)
    return {
      ok: true,
      result: [...entries, ...removals(growthOnDisk), ...setEntries.filter((one) => one !== onDisk)],
    };
  return { ok: true, result: [...entries, ...(onDisk ? removals(keyByFlag.growth) : []), ...setEntries] };
}

/** Returns true if the entries give an amount of data. An amount from a flag is today's. */
export function givesAmount(entries: readonly PlanEntry[]): boolean {
  const { workload, observed } = planOfEntries(entries).plan;
  return (workload.data ?? observed.storeUsed) !== undefined;
}

/** Returns why the entries are no valid plan, or undefined if they are one. */
function problemOf(...entries: readonly PlanEntry[]): Message | undefined {
  // The user's plan may have the day that events need.
  const text = withPlanEntries(planName, 'asOf: 2000-01-01\n', entries);
  return text.ok ? readPlan(parseFile(planName, text.result)).findings[0]?.message : text.problem;
}

/** Reads a plan that has nothing but these entries. */
export function planOfEntries(entries: readonly PlanEntry[]): ParsedPlan {
  const text = withPlanEntries(
    planName,
    '',
    entries.filter(({ yaml }) => yaml !== ''),
  );
  return readPlan(parseFile(planName, text.ok ? text.result : ''));
}
