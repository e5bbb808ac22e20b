/** Finds the settings in which two clusters differ, and that no model reads. */

import type { Cluster } from '../../input/cluster/cluster';
import { configComponents } from '../../input/schemas/config/catalogue';
import { isModelled } from '../description/settings/modelled-keys';
import { type InstancePair, settingChanges } from './settings';

/** Returns such keys with their component, as in `tikv.server.grpc-compression-type`. The clusters need share no node. */
export function unmodelledSettings(before: Cluster, after: Cluster): string[] {
  // The settings of a node that only a dump lists are unknown.
  const written = ({ instances }: Cluster) => instances.filter(({ node }) => node !== undefined);
  const old = written(before);
  const byName = new Map(old.map((one) => [`${one.role} ${one.id}`, one]));
  const byRole = new Map(old.toReversed().map((one) => [one.role, one]));
  const pairs = written(after).flatMap((now): InstancePair[] => {
    const was = byName.get(`${now.role} ${now.id}`) ?? byRole.get(now.role);
    return was === undefined ? [] : [[was, now]];
  });
  const keys = settingChanges(before, after, pairs).flatMap(({ section, key, catalogueEntry }) => {
    const component = configComponents.find((known) => known === (section === 'cdc' ? 'ticdc' : section));
    return component === undefined || isModelled(component, catalogueEntry?.key ?? key)
      ? []
      : `${section}.${key}`;
  });
  return [...new Set(keys)];
}
