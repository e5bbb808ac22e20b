import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { byMachine, domainsOf, type Level, type Located } from '../locations';
import { listed, related, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';

export const hostReused: Rule = {
  code: 'labels/host-reused',
  severity: 'warning',
  title: tr('Different machines have the same host label'),
  perPlace: ['machines', 'value'],
  check: function* (_, context) {
    const { levels } = context.locations;
    const finest = levels.at(-1);
    if (finest === undefined || !isMachineLevel(finest.name)) return;
    for (const role of ['tikv', 'tiflash'] as const) {
      for (const machines of samePath(context.located(role), levels.length - 1))
        yield* violation(finest, machines);
    }
  },
};

interface Labelled {
  readonly store: Instance;
  readonly label: Label;
}

/** Returns groups of different machines that have the same labels down to `level`, with one store for each machine. */
function samePath(stores: readonly Located[], level: number): readonly (readonly Labelled[])[] {
  const shared = domainsOf(stores, level).filter(({ stores: here }) => here.length > 1);
  if (shared.length === 0) return [];
  const firsts = new Set(byMachine(stores.map(({ instance }) => instance)).map(([first]) => first));
  return shared
    .map((domain) => domain.stores.filter(({ instance }) => firsts.has(instance)))
    .map((here) => here.flatMap(({ instance: store, labels }) => labelled(store, labels[level])))
    .filter((group) => group.length > 1);
}

function labelled(store: Instance, label: Label | undefined): readonly Labelled[] {
  return label === undefined ? [] : [{ store, label }];
}

const messages = {
  reused: tr(
    '{count} machines ({machines}) have {key}: {value} in one place, so PD treats them as one machine. Give each its own value.',
  ),
  other: tr('{machine} has it too.'),
};

function* violation(finest: Level, machines: readonly Labelled[]): Generator<Violation> {
  const [first, second, ...rest] = machines;
  if (first === undefined || second === undefined) return;
  const address = ({ store }: Labelled) => store.host?.value ?? store.id;
  // The label may be one shared entry in `server_configs`. Do not list that place again as a related place.
  const at = second.label.valueAt;
  const elsewhere = [first, ...rest].filter(({ label }) => label.valueAt !== at);
  yield {
    at,
    template: messages.reused,
    args: {
      count: machines.length,
      machines: listed(machines.map(address)),
      key: finest.name,
      value: second.label.value,
    },
    related: relatedAll(elsewhere, (each) =>
      related(each.label.valueAt, messages.other, { machine: address(each) }),
    ),
  };
}
