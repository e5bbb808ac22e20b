/** Builds the fixes that give all stores a label. Where the addresses do not tell its values, the user is asked. */

import { tr } from '../../base/messages/message';
import { setLabels } from '../../edits/label-edits';
import { hostLabelOf } from '../../input/cluster/address';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel, isZoneLevel } from '../../input/cluster/level-names';
import { subnetOf } from '../../input/cluster/subnets';
import type { RuleContext } from '../context';
import { listed, triedFix } from '../messages';
import type { Violation } from '../rule';

const titles = {
  addresses: tr('Label every store with its address as {level}'),
  subnets: tr('Each subnet is one {level}: label the stores {values}'),
};

/** Returns the value that names a store's machine. */
export function addressLabelOf({ host }: Instance): string {
  return hostLabelOf(host?.value ?? '');
}

/** Returns the fixes and the question for `levels`, which no store has a value of its own for. */
export function labellingOf(
  cluster: Cluster,
  context: RuleContext,
  levels: readonly string[],
): Pick<Violation, 'fixes' | 'unknownPlace'> {
  const stores = [...context.tikv, ...context.ofRole('tiflash')];
  const places = levels.filter((level) => !isMachineLevel(level));
  const level = places.find(isZoneLevel) ?? places[0];
  const subnets = [...new Set(context.tikv.map(subnetOf))];
  const zoneOf = (subnet: string | undefined) => `${level}${subnets.indexOf(subnet) + 1}`;
  const edits = () =>
    stores.flatMap((store) => {
      const valueAt = (key: string) => (key === level ? zoneOf(subnetOf(store)) : addressLabelOf(store));
      const keys = levels.filter((key) => key === level || isMachineLevel(key));
      return setLabels(store, Object.fromEntries(keys.map((key) => [key, valueAt(key)])));
    });
  if (level === undefined)
    return { fixes: triedFix(context, titles.addresses, { level: listed(levels) }, edits) };
  // Fewer subnets than replicas are more likely an accident of the addresses than the cluster's zones.
  const areSubnetsZones =
    isZoneLevel(level) &&
    subnets.length >= Math.max(2, cluster.replication.maxReplicas.value) &&
    stores.every((store) => subnetOf(store) !== undefined && subnets.includes(subnetOf(store)));
  const args = { level, values: listed(subnets.map(zoneOf)) };
  return {
    fixes: areSubnetsZones ? triedFix(context, titles.subnets, args, edits) : [],
    unknownPlace: { level },
  };
}
