/**
 * The versions that the stores report. TiUP compares an upgrade only with its own record, and writes that record last,
 * so it does not notice one that broke off. Source: pingcap/tiup, Manager.Upgrade.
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
  /** The store's version, and the one that today's files give it. */
  readonly found: string;
  readonly stated: string;
}

/** A component or a group may have a version of its own. Undefined for a Pod that the manifests lack. */
export function statedVersion(cluster: Cluster, instance: Instance): string | undefined {
  if (cluster.kubernetes === undefined)
    return textAt(mapAt(asMap(cluster.root), 'component_versions'), instance.role) || cluster.version.value;
  const [pods] = podsOf(cluster, [instance]);
  if (pods === undefined) return undefined;
  const tag = /:(v\d[^:/@]*)$/.exec(textAt(pods.set.pods, 'image') ?? '')?.[1];
  return textAt(pods.set.pods, 'version') || tag || textAt(pods.set.spec, 'version') || cluster.version.value;
}

/** The stores whose versions compare with the files', the oldest first. */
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

/** A TiUP cluster that is halfway to the version of its file still has the old one, so that a plan finishes the upgrade. */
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

/** The newest store that runs a later line of releases than today's files say. A later patch alone may be a hotfix. */
export function storeAhead(today: Cluster): Reported | undefined {
  return reported(today).findLast(
    ({ found, stated }) => !atLeast(stated, found) && !isSameLine(found, stated),
  );
}
