/**
 * Compares the versions that the stores report with the files. TiUP compares an upgrade only with its own record,
 * which it writes last, so it does not notice an interrupted upgrade. Source: pingcap/tiup, Manager.Upgrade.
 */

import { atLeast, isSameLine, parseVersion } from '../../../base/facts/versions';
import { asMap, mapAt, textAt } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import type { RunningStore } from '../../../input/cluster/running';
import { isDownState } from '../../../input/cluster/shown';
import { podsOf } from '../kubectl';

interface Reported {
  readonly id: string;
  readonly instance: Instance;
  readonly store: RunningStore;
  /** The version that the store reports, and the version that today's files state for it. */
  readonly found: string;
  readonly stated: string;
}

/** Returns an instance's version in the files, which a component or group may override. Undefined for an unlisted Pod. */
export function statedVersion(cluster: Cluster, instance: Instance): string | undefined {
  if (cluster.kubernetes === undefined)
    return textAt(mapAt(asMap(cluster.root), 'component_versions'), instance.role) || cluster.version.value;
  const [pods] = podsOf(cluster, [instance]);
  if (pods === undefined) return undefined;
  const tag = /:(v\d[^:/@]*)$/.exec(textAt(pods.set.pods, 'image') ?? '')?.[1];
  return textAt(pods.set.pods, 'version') || tag || textAt(pods.set.spec, 'version') || cluster.version.value;
}

/** Returns the stores whose versions can be compared with the files, oldest version first. */
export function reported(today: Cluster): Reported[] {
  return [...(today.running?.storeOf ?? [])]
    .flatMap(([instance, store]) => {
      const [found, stated = ''] = [`v${store.version?.replace(/^v/, '')}`, statedVersion(today, instance)];
      return store.state !== 'Tombstone' && parseVersion(found) && parseVersion(stated)
        ? [{ id: instance.id, instance, store, found, stated }]
        : [];
    })
    .sort((a, b) => Number(atLeast(a.found, b.found)) - Number(atLeast(b.found, a.found)));
}

/** Returns a half-upgraded TiUP cluster with its old version, so that the plan finishes the upgrade. */
export function withUnfinishedUpgrade(today: Cluster): Cluster {
  if (today.kubernetes !== undefined) return today;
  const stores = reported(today).filter(
    ({ store, stated }) => stated === today.version.value && !isDownState(store.state),
  );
  const hasArrived = ({ found, stated }: Reported) => atLeast(found, stated);
  const [oldest] = stores;
  return oldest === undefined || hasArrived(oldest) || !stores.some(hasArrived)
    ? today
    : { ...today, version: { value: oldest.found, origin: 'state', at: oldest.store.at } };
}

/** Returns the newest store on a later release line than today's files state. A later patch alone may be a hotfix. */
export function storeAhead(today: Cluster): Reported | undefined {
  return reported(today).findLast(
    ({ found, stated }) => !atLeast(stated, found) && !isSameLine(found, stated),
  );
}
