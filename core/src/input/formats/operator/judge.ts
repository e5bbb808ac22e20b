/** Validates a TidbCluster for `check`. Fields that an excerpt leaves out are not reported. */

import type { Finding } from '../../../base/findings/finding';
import type { MapNode } from '../../../base/text/tree/node';
import { find, mapAt, textAt } from '../../../base/text/tree/walk';
import { checkGroup } from './group';
import { replicas } from './messages';
import { checkTidbCluster } from './shape';
import { compareTidbClusters } from './update/compare';
import { compareGroups } from './update/compare-groups';
import { compareSettings } from './update/compare-settings';
import { compareVersions } from './update/compare-versions';
import { componentsOf } from './validate/component';
import { validateTidbCluster } from './validate/validate';
import { refusedAtCreation, refusedAtUpdate } from './webhook';

/**
 * Returns the errors of the API server and TiDB Operator. The webhook's errors are warnings, because the webhook is
 * off by default. `fragment` is true if the manifest has only a part of a cluster.
 */
export function judgeManifest(root: MapNode, fragment: boolean): Finding[] {
  const spec = mapAt(root, 'spec');
  const isPart = fragment && find(spec, 'cluster') === undefined;
  // An overlay or an excerpt from a page may omit fields that the full manifest has.
  const isExcerpt = isPart || (spec !== undefined && lacksReplicas(spec));
  const refused = [...checkTidbCluster(root), ...validateTidbCluster(root)];
  const byWebhook = refusedAtCreation(root).filter(
    ({ upstreamPath }) => !isExcerpt || upstreamPath !== 'spec.version',
  );
  return [
    ...refused.filter(({ code }) => !isExcerpt || code !== 'operator/storage-request'),
    ...byWebhook.map(asWarning),
  ];
}

/** Returns whether a finding is about a missing field. A patch may omit fields that its base manifest has. */
export function isLeftOut({ code, message: said, upstreamPath }: Finding): boolean {
  return (
    code === 'operator/required' ||
    code === 'operator/storage-request' ||
    (code === 'operator/webhook' && upstreamPath === 'spec.version') ||
    (code === 'operator/replicas' && said.template === replicas.missing)
  );
}

function lacksReplicas(spec: MapNode): boolean {
  return componentsOf(spec).some(({ map }) => find(map, 'replicas') === undefined);
}

/** Returns the findings for the update of an object from `old` to `root`. Faults of `root` itself are not included. */
export function judgeUpdate(root: MapNode, old: MapNode): Finding[] {
  if (textAt(root, 'kind') === 'TidbCluster') {
    const risks = [
      ...compareTidbClusters(root, old),
      ...compareSettings(root, old),
      ...compareVersions(root, old),
    ];
    return [...refusedAtUpdate(root, old).map(asWarning), ...risks];
  }
  const refused = checkGroup(root, old).filter(({ code }) => code === 'operator/update');
  return [...refused, ...compareGroups(root, old), ...compareVersions(root, old)];
}

function asWarning(finding: Finding): Finding {
  return { ...finding, severity: 'warning' };
}
