/** Decides which servers have the label `zone`, by which a TiDB finds the replicas that are close to it. */

import { atLeast } from '../../base/facts/versions';
import type { Cluster, Instance } from './cluster';
import type { Label } from './label';

/** The value of the label, or `true` if TiDB Operator copies it from the Node of a Pod. */
export type ReadZone = string | true;

const nodeZoneKeys = ['zone', 'topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone'];

/** Returns the label `zone` in a server's own settings. A label from the plan file does not count, because the process cannot see it. */
export function ownZoneLabel({ labels }: Instance): Label | undefined {
  return labels.find(
    ({ key, where }) => key === 'zone' && !['plan', 'kubectl', 'scheduling'].includes(where),
  );
}

/**
 * Returns the label `zone` of a TiDB or a store. TiDB Operator gives a store the labels that PD's `location-labels`
 * name. From v6.3, it gives a TiDB the label `zone` if they name the zone in any of three ways. Source:
 * pingcap/tidb-operator, `setServerLabels`.
 */
export function readZoneOf(
  { kubernetes, replication, version }: Cluster,
  server: Instance,
): ReadZone | undefined {
  const keys = server.role !== 'tidb' ? ['zone'] : atLeast(version.value, 'v6.3.0') ? nodeZoneKeys : [];
  const isCopied =
    kubernetes !== undefined && replication.locationLabels.value.some((key) => keys.includes(key));
  return isCopied || ownZoneLabel(server)?.value || undefined;
}
