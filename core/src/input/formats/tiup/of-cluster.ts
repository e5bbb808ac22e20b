/** Computes the effective values of a `Cluster`. For a scale-out file, they describe the cluster after the scale-out. */

import { remembered, rememberedEach } from '../../../base/collections/remembered';
import { asMap } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../cluster/cluster';
import { serverSections } from '../../schemas/tiup/topology';
import { type EffectiveTopology, effectiveTopology, type Item } from './effective';

const sections = new Map(serverSections.map((section) => [section.name, section]));

const eachItem = rememberedEach<Instance, Item | undefined>();

function itemOf(instance: Instance): Item | undefined {
  const section = sections.get(instance.section ?? '');
  const node = asMap(instance.node);
  return section === undefined || node === undefined ? undefined : { section, node };
}

/** Returns the effective topology of a cluster. It is memoized, because rules, completion and hover all use it. */
export const topologyOf = remembered((cluster: Cluster): EffectiveTopology => {
  const items = eachItem(cluster.instances, '', itemOf).filter((item) => item !== undefined);
  // TiUP ignores the `global` of a scale-out file, and without a base the cluster's own `global` is unknown.
  const isLone = cluster.kind === 'tiup-scale-out' && cluster.fragment;
  const root = isLone ? undefined : asMap(cluster.root);
  return effectiveTopology(root, items, cluster.sections[0]?.key ?? cluster.place);
});
