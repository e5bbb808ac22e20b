import { tr } from '../../base/messages/message';
import { setLabels } from '../../edits/label-edits';
import { type Instance, isStore, type Label } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { RuleContext } from '../context';
import { byMachine, domainsOf, type LocatedStore, type LocationLabel, labelOf } from '../locations';
import { choiceFix, listed, related, relatedForFirstFew } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { addressLabelOf } from './store-fixes';

/**
 * Reports different machines that have the same labels on all levels. It applies only if the finest level is a machine
 * label such as `host`.
 */
export const hostReused: Rule = {
  code: 'labels/host-reused',
  severity: 'warning',
  title: tr('Different machines have the same host label'),
  varyingArgs: ['machines', 'value'],
  check: function* (_, context) {
    const { levels } = context.locations;
    const finest = levels.at(-1);
    if (finest === undefined || !isMachineLevel(finest.name)) return;
    for (const role of ['tikv', 'tiflash'] as const) {
      for (const machines of machinesWithSameLabels(context.locatedStores(role), levels.length - 1))
        yield* violationFor(finest, machines, context);
    }
  },
};

interface StoreLabel {
  readonly store: Instance;
  readonly label: Label;
}

/** Returns groups of different machines that have the same labels down to `level`, with one store for each machine. */
function machinesWithSameLabels(
  stores: readonly LocatedStore[],
  level: number,
): readonly (readonly StoreLabel[])[] {
  const domainsWithSeveralStores = domainsOf(stores, level).filter(
    ({ stores: domainStores }) => domainStores.length > 1,
  );
  if (domainsWithSeveralStores.length === 0) return [];
  const firstStoresOfMachines = new Set(
    byMachine(stores.map(({ instance }) => instance)).map(([first]) => first),
  );
  return domainsWithSeveralStores
    .map((domain) => domain.stores.filter(({ instance }) => firstStoresOfMachines.has(instance)))
    .map((domainStores) =>
      domainStores.flatMap(({ instance: store, labels }) => storeLabelIfAny(store, labels[level])),
    )
    .filter((group) => group.length > 1);
}

function storeLabelIfAny(store: Instance, label: Label | undefined): readonly StoreLabel[] {
  return label === undefined ? [] : [{ store, label }];
}

const messages = {
  reused: tr(
    '{count} addresses ({machines}) have {key}: {value} in one location, so PD treats them as one machine. That is right if they are addresses or virtual machines of one physical machine. Otherwise give each its own value.',
  ),
  other: tr('{machine} has it too.'),
  own: tr('Use the address as {key} for {machines}'),
};

function* violationFor(
  finest: LocationLabel,
  machines: readonly StoreLabel[],
  context: RuleContext,
): Generator<Violation> {
  const [first, second, ...rest] = machines;
  if (first === undefined || second === undefined) return;
  const address = ({ store }: StoreLabel) => store.host?.value ?? store.id;
  // The label may be one shared entry in `server_configs`. Do not list that place again as a related place.
  const at = second.label.valueAt;
  const otherPlaces = [first, ...rest].filter(({ label }) => label.valueAt !== at);
  yield {
    at,
    template: messages.reused,
    args: {
      count: machines.length,
      machines: listed(machines.map(address)),
      key: finest.name,
      value: second.label.value,
    },
    related: relatedForFirstFew(otherPlaces, (each) =>
      related(each.label.valueAt, messages.other, { machine: address(each) }),
    ),
    // A value for all stores names none of them, so the first machine does not keep it.
    fixes: ownNamesFix(first.label.where === 'server-configs' ? machines : [second, ...rest], context),
  };
}

/** Returns the fix that names these machines by their addresses, in the labels of all their stores. */
function ownNamesFix(machines: readonly StoreLabel[], context: RuleContext): Fix[] {
  const key = machines[0]?.label.key ?? '';
  const addresses = machines.map(({ store }) => store.host?.value ?? '');
  const edits = addresses
    .flatMap((address) => context.byHost.get(address) ?? [])
    .filter((instance) => isStore(instance) && labelOf(instance, key))
    .flatMap((store) => setLabels(store, { [key]: addressLabelOf(store) }));
  return choiceFix(messages.own, { machines: listed(addresses), key }, edits);
}
