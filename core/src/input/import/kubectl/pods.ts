/** Finds the Pods of TiDB clusters among the Pods that kubectl lists. */

import { groupBy } from '../../../base/collections/maps';
import { message } from '../../../base/messages/message';
import type { ImportedNode, InventoryResult } from '../inventory';
import { componentOf } from '../node';
import { importedResult, importProblem } from '../terminal/block';
import { messages } from '../terminal/messages';
import type { KubectlPod } from './listing';

/**
 * Matches a Pod's name. TiDB Operator v1 uses `CLUSTER-tikv-0`. Operator v2 uses `GROUP-tikv-` and six letters or
 * digits, where GROUP names a group of instances and not the cluster.
 */
const podName = /^(.+)-(pd|tidb|tikv|tiflash|tiproxy|ticdc|pump|tso|scheduling)-(?:(\d{1,4})|[a-z\d]{6})$/;

interface Pod {
  readonly node: ImportedNode;
  readonly namespace: string;
  /** The name of the TiDB cluster. Undefined for a Pod of Operator v2 whose labels are not listed. */
  readonly cluster: string | undefined;
  /** The part of the name before the component: CLUSTER or GROUP. */
  readonly prefix: string;
}

/**
 * Returns the name and the nodes of each cluster, or undefined if no Pod belongs to a TiDB cluster. `line` is where
 * the list starts.
 */
export function clustersAmong(listed: readonly KubectlPod[], line: number | undefined): InventoryResult {
  const candidates = listed.flatMap((pod) => podOf(pod) ?? []);
  // Accept a name in the style of Operator v2 only if its namespace has a PD or a TiKV of v2. An unrelated Pod such
  // as `my-tidb-client` matches that style too.
  const v2PdOrTikvPods = candidates.filter(
    ({ cluster, node }) => cluster === undefined && /^(?:pd|tikv)$/.test(node.component),
  );
  const v2Namespaces = new Set(v2PdOrTikvPods.map(({ namespace }) => namespace));
  const pods = candidates.filter(
    ({ cluster, namespace }) => cluster !== undefined || v2Namespaces.has(namespace),
  );
  if (pods.length === 0) return undefined;
  const clusters = [...groupBy(pods, ({ namespace, cluster }) => `${namespace}/${cluster}`).values()];
  // Pods with an unknown cluster were grouped by namespace. Several PD groups in one namespace mean several clusters.
  // Their Pods cannot be told apart, so report a problem.
  for (const clusterPods of clusters.filter(([{ cluster }]) => cluster === undefined)) {
    const pdGroups = new Set(
      clusterPods.filter(({ node }) => node.component === 'pd').map(({ prefix }) => prefix),
    );
    if (pdGroups.size > 1)
      return importProblem(message(messages.severalGroups, { names: [...pdGroups].join(', ') }), line);
  }
  return importedResult(
    ...clusters.map((clusterPods) => {
      const [{ cluster, namespace }] = clusterPods;
      return {
        ...(cluster === undefined ? {} : { name: cluster }),
        namespace,
        nodes: clusterPods.map(({ node }) => node),
      };
    }),
  );
}

function podOf({ name, namespace, state, node: machine, labels }: KubectlPod): Pod | undefined {
  const [address, prefix = '', component = '', ordinal] = podName.exec(name) ?? [];
  if (address === undefined) return undefined;
  const node = {
    component: componentOf(component),
    address,
    ...(state && { state }),
    ...(machine && { machine }),
  };
  const cluster = labels?.['pingcap.com/cluster'] ?? (ordinal === undefined ? undefined : prefix);
  return { node, namespace, cluster, prefix };
}
