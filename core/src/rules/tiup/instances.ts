/** Instances with TiUP's defaults, and what the file itself says of a field, for rules on fields. */

import type { MapNode, ScalarNode } from '../../base/text/tree/node';
import { mapAt, scalarAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import type { EffectiveInstance, EffectiveTopology } from '../../input/formats/tiup/effective';
import type { RuleContext } from '../context';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';
import { sweeper } from '../sweep';

type TopologyCheck = (topology: EffectiveTopology, version: string) => Iterable<Violation>;

/** The `check` of a rule on the topology with TiUP's defaults filled in. It finds nothing on Kubernetes. */
export function onTopology(...checks: readonly TopologyCheck[]): Rule['check'] {
  return function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    for (const check of checks) yield* check(context.topology(), cluster.version.value);
  };
}

/** None on Kubernetes. */
export function instancesOf(cluster: Cluster, context: RuleContext): readonly EffectiveInstance[] {
  return isTiUP(cluster) ? context.topology().instances : [];
}

/** What a rule says of one instance at a time. */
export const eachInstance = sweeper<EffectiveInstance>();

/** Returns the `check` of a rule that looks at one instance at a time. */
export function onEachInstance(judge: (instance: EffectiveInstance) => Iterable<Violation>): Rule['check'] {
  const judged = eachInstance(judge);
  return (cluster, context) => judged(instancesOf(cluster, context));
}

/** The value of a field as it is written; nothing where a template engine is still to fill it in. */
export function writtenIn(map: MapNode | undefined, field: string): ScalarNode | undefined {
  const scalar = scalarAt(map, field);
  return scalar === undefined || scalar.template === true || scalar.text === '' ? undefined : scalar;
}

/** `global`, `monitored` and their like. A scale-out file's own are dropped, and not told of again. */
export function mapOf(cluster: Cluster, context: RuleContext, name: string): MapNode | undefined {
  return isTiUP(cluster) ? mapAt(context.topology().root, name) : undefined;
}
