/** Finds the Pods of TiDB clusters among the Pods that kubectl lists. */

import { groupBy } from '../../../base/collections/maps';
import { message } from '../../../base/messages/message';
import type { ImportedNode, Read } from '../inventory';
import type { Table } from '../tables/table';
import { found, type Row, refused } from '../terminal/block';
import { messages } from '../terminal/messages';
import { componentOf, labelsOf } from './node';

/** Matches a Pod's name. TiDB Operator v1 uses `CLUSTER-tikv-0`. v2 uses `GROUP-tikv-` and six letters or digits. */
const podName = /^(.+)-(pd|tidb|tikv|tiflash|tiproxy|ticdc|pump|tso|scheduling)-(?:(\d{1,4})|[a-z\d]{6})$/;

interface Pod {
  readonly node: ImportedNode;
  readonly namespace: string;
  readonly cluster: string | undefined;
  readonly prefix: string;
}

/** Returns one inventory for each cluster, or undefined if no Pod belongs to a TiDB cluster. */
export function readPods({ rows }: Table, command: string): Read {
  const asked = /\s(?:-n|--namespace)[= ]*([a-z\d][a-z\d-]*)(?:\s|$)/.exec(command)?.[1] ?? '';
  const named = rows.flatMap(({ cells }) => podOf(cells, asked) ?? []);
  // `my-tidb-client` looks like a Pod of v2. Accept such a name only if its namespace has a PD or a TiKV of v2.
  const storing = named.filter(
    ({ cluster, node }) => cluster === undefined && /^(?:pd|tikv)$/.test(node.component),
  );
  const ofV2 = new Set(storing.map(({ namespace }) => namespace));
  const pods = named.filter(({ cluster, namespace }) => cluster !== undefined || ofV2.has(namespace));
  if (pods.length === 0) return undefined;
  const clusters = [...groupBy(pods, ({ namespace, cluster }) => `${namespace}/${cluster}`).values()];
  for (const own of clusters.filter(([{ cluster }]) => cluster === undefined)) {
    const groups = new Set(own.filter(({ node }) => node.component === 'pd').map(({ prefix }) => prefix));
    if (groups.size > 1)
      return refused(message(messages.severalGroups, { names: [...groups].join(', ') }), rows[0]?.line);
  }
  return found(
    ...clusters.map((own) => {
      const [{ cluster, namespace }] = own;
      return {
        ...(cluster === undefined ? {} : { name: cluster }),
        namespace,
        nodes: own.map(({ node }) => node),
      };
    }),
  );
}

function podOf(cells: Row, namespace: string): Pod | undefined {
  const [address, prefix = '', component = '', ordinal] =
    podName.exec(cells.get('name')?.replace(/^pod\//, '') ?? '') ?? [];
  if (address === undefined) return undefined;
  const [ready, containers] = (cells.get('ready') ?? '').split('/');
  const status = cells.get('status') ?? '';
  const machine = cells.get('node') ?? '<none>';
  const node: ImportedNode = {
    component: componentOf(component),
    address,
    // A Pod that runs but is not ready serves no requests.
    state: status === 'Running' && ready !== containers ? 'NotReady' : status,
    ...(machine === '<none>' ? {} : { machine }),
  };
  const labelled = labelsOf(cells.get('labels') ?? '', '=')['pingcap.com/cluster'];
  const cluster = labelled ?? (ordinal === undefined ? undefined : prefix);
  return { node, namespace: cells.get('namespace') ?? namespace, cluster, prefix };
}
