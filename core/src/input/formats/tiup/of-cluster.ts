/**
 * Computes the effective TiUP topology of a `Cluster`: its written values plus TiUP's defaults. For a scale-out file,
 * it describes the cluster after the scale-out.
 */

import { remembered, rememberedEach } from '../../../base/collections/remembered';
import { asMap } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../cluster/cluster';
import { serverSections } from '../../schemas/tiup/topology';
import { type EffectiveTopology, effectiveTopology, type ServerItem } from './effective';

const sectionsByName = new Map(serverSections.map((section) => [section.name, section]));

/** Maps instances to their items in the file, and reuses the previous results for unchanged instances. */
const mapToItems = rememberedEach<Instance, ServerItem | undefined>();

function itemOf(instance: Instance): ServerItem | undefined {
  const section = sectionsByName.get(instance.section ?? '');
  const node = asMap(instance.node);
  return section === undefined || node === undefined ? undefined : { section, node };
}

/** Returns the effective topology of a cluster. It is memoized, because rules, completion and hover all use it. */
export const topologyOf = remembered((cluster: Cluster): EffectiveTopology => {
  const items = mapToItems(cluster.instances, '', itemOf).filter((item) => item !== undefined);
  // TiUP ignores the `global` section of a scale-out file. If the cluster that the file extends is unknown, there are
  // no global values at all.
  const isScaleOutWithoutCluster = cluster.kind === 'tiup-scale-out' && cluster.fragment;
  const root = isScaleOutWithoutCluster ? undefined : asMap(cluster.root);
  return effectiveTopology(root, items, cluster.sections[0]?.key ?? cluster.place);
});
