/** Reports Kubernetes autoscalers that target components which must not be scaled by load alone. */

import type { Finding } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import type { MapNode, ParsedFile } from '../../../base/text/tree/node';
import { asMap, mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import { operatorV2ApiVersion } from '../../schemas/operator/groups';
import { components } from '../../schemas/operator/tidb-cluster';
import { detectTidbClusters } from './detect';
import { manifestRisk } from './problem';

const messages = {
  statefulSet: tr(
    'TiDB Operator sets the number of Pods of {name} itself, from its TidbCluster, so the two undo each other’s work again and again. Remove the autoscaler, and change “replicas” in the TidbCluster.',
  ),
  stores: tr(
    '{kind} {name} holds data and does not support autoscaling. Scaling stores moves Regions for hours, which adds load, and PD members must not change with the load. Autoscale TiDB instead, and scale this group by hand.',
  ),
  compute: tr(
    'Only Compute Nodes of TiFlash may be scaled by load, because they hold no data. Make sure that {name} has only those.',
  ),
};

/** Returns the reference to an autoscaler's target. The field's name depends on the autoscaler's kind. */
function targetOf(root: MapNode): MapNode | undefined {
  const spec = mapAt(root, 'spec');
  switch (textAt(root, 'kind')) {
    case 'HorizontalPodAutoscaler':
      return mapAt(spec, 'scaleTargetRef');
    case 'VerticalPodAutoscaler':
      return mapAt(spec, 'targetRef');
    default:
      return undefined;
  }
}

/** Returns the findings for a file's autoscalers that target a part of a TiDB cluster. */
export function checkAutoscalers(parsed: ParsedFile): Finding[] {
  const roots = parsed.documents.map(({ root }) => asMap(root)).filter((root) => root !== undefined);
  const targets = roots.map(targetOf).filter((target) => target !== undefined);
  if (targets.length === 0) return [];
  // TiDB Operator v1 names the StatefulSet of each component CLUSTER-COMPONENT.
  const managedStatefulSets = new Set(
    parsed.documents
      .flatMap(({ root }) => detectTidbClusters(root))
      .map((cluster) => textAt(mapAt(cluster, 'metadata'), 'name'))
      .flatMap((name) => components.map(({ suffix }) => `${name}-${suffix}`)),
  );
  return targets.flatMap((target) => checkTarget(target, managedStatefulSets));
}

/** Checks one target: a StatefulSet that TiDB Operator v1 manages, or a group of Pods of v2, such as a TiKVGroup. */
function checkTarget(target: MapNode, managedStatefulSets: ReadonlySet<string>): Finding[] {
  const kind = textAt(target, 'kind') ?? '';
  const name = textAt(target, 'name') ?? '';
  const place = scalarAt(target, 'name') ?? target;
  const apiGroup = (textAt(target, 'apiVersion') ?? '').split('/')[0];
  const code = 'k8s/autoscaler';
  const args = { kind, name };
  if (kind === 'StatefulSet' && managedStatefulSets.has(name))
    return [manifestRisk(code, place, messages.statefulSet, args)];
  const isOperatorV2Object = apiGroup === operatorV2ApiVersion.split('/')[0];
  if (!isOperatorV2Object) return [];
  if (kind === 'PDGroup' || kind === 'TiKVGroup') return [manifestRisk(code, place, messages.stores, args)];
  if (kind !== 'TiFlashGroup') return [];
  return [manifestRisk(code, place, messages.compute, args, 'information')];
}
