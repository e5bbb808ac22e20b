/** Reads the flags of `size` and `design` that stand in for keys of a plan. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { parseFile } from '../../base/text/parse';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { type PlanFile, readPlan } from '../../input/formats/plan/read';
import { typedEntry } from '../../input/formats/plan/typed';
import { removals } from './field';

const keyByFlag = {
  data: 'workload.data',
  'innodb-size': 'workload.innodbSize',
  'export-size': 'workload.exportSize',
  'size-on-disk': 'workload.sizeOnDisk',
  growth: 'workload.growth',
  qps: 'workload.qps',
  'qps-growth': 'workload.qpsGrowth',
  survive: 'objectives.survive',
  catalogue: 'catalogue',
  environment: 'environment',
} as const;

/** The typed text of each flag. */
export type PlanFlags = Readonly<Partial<Record<keyof typeof keyByFlag, string | undefined>>>;

/** The flags that give the amount of data. */
export const sizeFlags = ['data', 'innodb-size', 'export-size', 'size-on-disk'] as const;

const messages = {
  located: tr('{where}: {problem}'),
  twoSizes: tr('--{size} and --{second} both give the amount of data. Leave out one of them.'),
};

/** Returns the keys and values that the flags set in a plan. Refuses a value that is invalid or has two meanings. */
export function flagEntries(flags: PlanFlags): Result<PlanEntry[]> {
  const [size, second] = sizeFlags.filter((flag) => flags[flag] !== undefined);
  if (size !== undefined && second !== undefined) return refused(messages.twoSizes, { size, second });
  // A size flag replaces the plan's amount of data, so the other keys for that amount are removed.
  const entries: PlanEntry[] = removals(
    ...sizeFlags.flatMap((flag) => (size && flag !== size ? keyByFlag[flag] : [])),
  );
  const textByFlag = new Map(Object.entries(flags));
  for (const [flag, key] of Object.entries(keyByFlag)) {
    const text = textByFlag.get(flag);
    if (text === undefined) continue;
    // Accept `nothing`, which is the word that the `new` command uses for `none`.
    const entry = typedEntry(key.split('.'), flag === 'survive' && text === 'nothing' ? 'none' : text);
    const problem = planOfEntries([entry]).findings[0]?.message;
    if (problem !== undefined) return refused(messages.located, { where: `--${flag}`, problem });
    entries.push(entry);
  }
  return { ok: true, result: entries };
}

/** Reads a plan that has nothing but these entries. */
export function planOfEntries(entries: readonly PlanEntry[]): PlanFile {
  const path = 'topology.plan.yaml';
  const text = withPlanEntries(
    path,
    '',
    entries.filter(({ yaml }) => yaml !== ''),
  );
  return readPlan(parseFile(path, text.ok ? text.result : ''));
}
