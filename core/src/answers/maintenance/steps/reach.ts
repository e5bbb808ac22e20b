/** Decides how the commands of each wave reach the cluster, and by which names they know its nodes. */

import { remembered } from '../../../base/collections/remembered';
import type { Node } from '../../../model/description/nodes';
import { holdsRegions } from '../../../model/description/stores';
import { manifestsOf } from '../../../model/difference/manifests';
import type { ClusterAccess, NamedNode } from '../../actions/action';
import { clusterObjectOf, clusterSelector } from '../../actions/kubectl';
import { evictedStoresOf, namedInstance } from '../../actions/planned-stop/names';
import { accessForObject, contextsOfManifests, scopeFlags } from '../../actions/pods';
import { variableName } from '../../actions/shell';
import { commandTargetOf } from '../../diagnosis/advice/command-target';
import type { MaintenanceWork } from '../work';

export interface CommandReach {
  readonly named: (node: Node) => NamedNode;
  /** Returns the access through a PD member that runs while these nodes are stopped. */
  readonly without: (stopped: readonly Node[]) => ClusterAccess;
}

export function reachOf({ described, down }: MaintenanceWork): CommandReach {
  const written = described.source.cluster;
  const instances = new Map(written.instances.map((instance) => [instance.id, instance]));
  const { pdAddress: _, ...target } = commandTargetOf(described, []);
  // TiDB Operator 2 gives each Pod a random name, which only a list of the Pods shows.
  const isV2 = target.operator === 'v2';
  const listedName = (id: string) => (isV2 ? written.kubernetes?.listedPods?.get(id)?.name : undefined);
  const named = (node: Node): NamedNode => {
    const instance = instances.get(node.id);
    if (instance !== undefined && !described.isKubernetes) return namedInstance(instance);
    const id = listedName(node.id) ?? node.id;
    return { id, role: node.role, inPd: id, holdsRegions: holdsRegions(node) };
  };
  const unnamed = isV2 ? described.nodes.filter(({ id }) => listedName(id) === undefined) : [];
  const manifests = manifestsOf(written);
  const base: ClusterAccess = {
    ...target,
    ...contextsOfManifests(manifests),
    podVariables: new Map(unnamed.map(({ id }) => [id, variableName(`pod ${id}`)])),
    down: [...down].map(named),
    evictedStores: evictedStoresOf(described).map(({ store }) => store.id),
  };
  const tidbClusters = manifests.filter(({ kind }) => kind === 'tidbcluster');
  const podQueries = (tidbClusters.length === 0 ? [clusterObjectOf(base)] : tidbClusters).map(
    (object) => `${scopeFlags(accessForObject(base, object))} -l ${clusterSelector(object)}`,
  );
  const anyMember = { ...base, podQueries };
  const through = remembered(
    (member: Node): ClusterAccess => ({ ...anyMember, pdAddress: named(member).id }),
  );
  const members = described.nodes.filter((node) => node.role === 'pd' && !down.has(node));
  return {
    named,
    without: (stopped) => {
      const member = members.find((one) => !stopped.includes(one));
      return member === undefined ? anyMember : through(member);
    },
  };
}
