import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import { rankOf } from '../../input/cluster/level-names';
import { setValue } from '../label-edits';
import { byMachine, type Level, labelOf } from '../locations';
import { choiceFix, related } from '../messages';
import type { Rule, Violation } from '../rule';
import { coarserByMachines } from './nesting';

export const machineSplit: Rule = {
  code: 'labels/machine-split',
  severity: 'error',
  onFragments: true,
  title: tr('Stores of one machine have different location labels'),
  perPlace: ['store', 'value', 'other', 'expected', 'machine'],
  check: function* (cluster, context) {
    const tiflash = context.ofRole('tiflash');
    const trial = !cluster.fragment && onOneMachine([...context.tikv, ...tiflash]);
    for (const stores of [context.tikv, tiflash]) {
      const lower = trial ? 'information' : stores === tiflash ? 'warning' : undefined;
      for (const listed of byMachine(stores)) {
        if (listed.length < 2) continue;
        // An entry that is listed twice has a wrong address, not wrong labels. `tiup/port-conflict` reports it.
        const group = listed.filter((store) => listed.find(({ id }) => id === store.id) === store);
        const levels = levelsToCompare(group, context.locations.levels);
        for (const found of checkMachine(
          group,
          stores,
          levels.filter((level) => !isPart(level, levels, stores)),
        )) {
          // A trial cluster imitates several machines on one by different labels, so making them equal is no fix.
          const fixes = trial ? [] : (found.fixes ?? []);
          yield lower === undefined ? found : { ...found, severity: lower, fixes };
        }
      }
    }
  },
};

function onOneMachine(stores: readonly Instance[]): boolean {
  const placed = stores.filter(({ host }) => host !== undefined);
  return placed.length > 0 && placed.every(({ host }) => host?.value === placed[0]?.host?.value);
}

/** Returns the levels to compare. A scale-out file without its base has none, so keys named like locations are used. */
function levelsToCompare(group: readonly Instance[], levels: readonly Level[]): readonly string[] {
  if (levels.length > 0) return levels.map(({ name }) => name);
  const keys = new Set(group.flatMap((store) => store.labels.map(({ key }) => key)));
  return [...keys].filter((key) => rankOf(key) !== undefined);
}

/** Returns true if the level names parts of a machine, such as NUMA nodes. `labels/order` checks its position. */
function isPart(level: string, levels: readonly string[], stores: readonly Instance[]): boolean {
  return levels.some((other) => other !== level && coarserByMachines(other, level, stores));
}

const messages = {
  split: tr(
    '{store} has {key}: {value}, but {other} on the same machine ({machine}) has {expected}: PD may put two copies of a Region there.',
  ),
  other: tr('{other} on the same machine.'),
  set: tr('Set {labels}, as {other} has it'),
};

/** A label that differs from that of the other stores of its machine. */
interface Split {
  readonly store: Instance;
  readonly label: Label;
  readonly other: Instance;
  readonly usual: Label;
}

function checkMachine(
  group: readonly Instance[],
  stores: readonly Instance[],
  levels: readonly string[],
): Violation[] {
  const splits = levels.flatMap((key) => splitBy(group, key, stores));
  return splits.map((split) =>
    violation(
      split,
      splits.filter(({ store }) => store === split.store),
    ),
  );
}

function splitBy(group: readonly Instance[], key: string, stores: readonly Instance[]): Split[] {
  const labelled = group.flatMap((store) => {
    const label = labelOf(store, key);
    return label === undefined ? [] : [{ store, label }];
  });
  if (new Set(labelled.map(({ label }) => label.value.toLowerCase())).size < 2) return [];
  const others = stores.filter((store) => !group.includes(store));
  const usual = usualOf(
    labelled.map(({ label }) => label),
    others.flatMap((store) => labelOf(store, key) ?? []),
  );
  const example = labelled.find(({ label }) => label === usual);
  if (usual === undefined || example === undefined) return [];
  return labelled
    .filter(({ label }) => label.value.toLowerCase() !== usual.value.toLowerCase())
    .map((each) => ({ ...each, other: example.store, usual }));
}

/** Returns the violation. Its fix sets all differing labels, because a partial fix would leave the machine split. */
function violation({ store, label, other, usual }: Split, all: readonly Split[]): Violation {
  const args = {
    store: store.id,
    key: label.key,
    value: label.value,
    other: other.id,
    expected: usual.value,
    machine: store.host?.value ?? '',
  };
  return {
    at: label.valueAt,
    template: messages.split,
    args,
    related: [related(usual.valueAt, messages.other, args)],
    fixes: choiceFix(
      messages.set,
      { labels: all.map((each) => `${each.label.key}: ${each.usual.value}`).join(', '), other: other.id },
      all.map((each) => setValue(each.label, each.usual.value)),
    ),
  };
}

/**
 * Returns a label with the machine's most common value. On a tie, it prefers the value that is rarest on other
 * machines, because the other value was probably copied from them, and then the first label.
 */
function usualOf(labels: readonly Label[], others: readonly Label[]): Label | undefined {
  const count = (list: readonly Label[], value: string) =>
    list.filter((label) => label.value.toLowerCase() === value.toLowerCase()).length;
  const weight = ({ value }: Label) => count(labels, value) - count(others, value) / (others.length + 1);
  const most = Math.max(...labels.map(weight));
  return labels.find((label) => weight(label) === most);
}
