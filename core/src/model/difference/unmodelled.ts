/** Finds the settings and system variables in which two clusters differ, and whose effects are not all counted. */

import type { Cluster } from '../../input/cluster/cluster';
import { differingVariables } from '../../input/cluster/variables';
import { enclosingMapKey } from '../../input/schemas/changes/settings';
import { configComponents } from '../../input/schemas/config/catalogue';
import type { SettingEffect } from '../../input/schemas/effects/effect';
import { effectOf } from '../../input/schemas/effects/table';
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
    if (component === undefined) return [];
    // A key inside a map, such as a label, has the row of that map.
    const rated = catalogueEntry ?? enclosingMapKey(component, key);
    return rated && isCounted(effectOf(component, rated.key)) ? [] : `${section}.${key}`;
  });
  const variables = differingVariables(before, after).filter(
    (name) => !isCounted(effectOf('variable', name)),
  );
  return [...new Set([...keys, ...variables])];
}

function isCounted({ counted, uncounted }: SettingEffect): boolean {
  return counted.length > 0 && uncounted === undefined;
}
