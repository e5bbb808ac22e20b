/** Gives the TiUP rules access to the instances with their defaults, and to the field values as written. */

import type { MapNode, ScalarNode } from '../../base/text/tree/node';
import { mapAt, scalarAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import type { EffectiveInstance, EffectiveTopology } from '../../input/formats/tiup/effective';
import type { RuleContext } from '../context';
import { perItemChecks } from '../per-item-checks';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';

type TopologyCheck = (topology: EffectiveTopology, version: string) => Iterable<Violation>;

/**
 * Builds a rule's `check` from checks of the topology, with TiUP's defaults filled in. It finds nothing on Kubernetes.
 */
export function onTopology(...checks: readonly TopologyCheck[]): Rule['check'] {
  return function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    for (const check of checks) yield* check(context.topology(), cluster.version.value);
  };
}

/** Returns the instances with TiUP's defaults filled in. The list is empty on Kubernetes. */
export function instancesOf(cluster: Cluster, context: RuleContext): readonly EffectiveInstance[] {
  return isTiUP(cluster) ? context.topology().instances : [];
}

/** Turns a check of one instance into a check of a list of instances. The results are cached for each instance. */
export const cachedInstanceCheck = perItemChecks<EffectiveInstance>();

/** Returns the `check` of a rule that looks at one instance at a time. */
export function onEachInstance(
  checkInstance: (instance: EffectiveInstance) => Iterable<Violation>,
): Rule['check'] {
  const checkInstances = cachedInstanceCheck(checkInstance);
  return (cluster, context) => checkInstances(instancesOf(cluster, context));
}

/** Returns a field's value as written. Returns undefined if it is missing, empty or a template placeholder. */
export function writtenScalarAt(map: MapNode | undefined, field: string): ScalarNode | undefined {
  const scalar = scalarAt(map, field);
  return scalar === undefined || scalar.template === true || scalar.text === '' ? undefined : scalar;
}

/**
 * Returns a top-level section of a TiUP topology, such as `global` or `monitored`. The sections of a scale-out file
 * are ignored.
 */
export function topologySectionOf(cluster: Cluster, context: RuleContext, name: string): MapNode | undefined {
  return isTiUP(cluster) ? mapAt(context.topology().root, name) : undefined;
}
