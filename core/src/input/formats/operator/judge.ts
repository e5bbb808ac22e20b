/**
 * Validates TiDB Operator's objects: a TidbCluster as it is written, and the update of an existing object. The errors
 * of TiDB Operator's admission webhook become warnings, because the webhook is off by default.
 */

import type { Finding } from '../../../base/findings/finding';
import type { MapNode } from '../../../base/text/tree/node';
import { find, mapAt, textAt } from '../../../base/text/tree/walk';
import { checkGroup } from './group';
import { replicas as replicasMessages } from './messages';
import { checkTidbCluster } from './shape';
import { compareTidbClusters } from './update/compare';
import { compareGroups } from './update/compare-groups';
import { compareSettings } from './update/compare-settings';
import { compareVersions } from './update/compare-versions';
import { shrunkSinceSaved } from './update/shrunk-volumes';
import { componentsOf } from './validate/component';
import { validateTidbCluster } from './validate/validate';
import { refusedAtCreation, refusedAtUpdate } from './webhook';

/**
 * Returns the errors for which the API server, TiDB Operator or the webhook rejects a TidbCluster. `isFragment` is
 * true if the manifest has only a part of a cluster.
 */
export function judgeManifest(root: MapNode, isFragment: boolean): Finding[] {
  const spec = mapAt(root, 'spec');
  // A fragment with `spec.cluster` joins another TidbCluster. It is only a part of the cluster, but a complete
  // manifest.
  const isIncomplete = isFragment && find(spec, 'cluster') === undefined;
  // An excerpt, such as a Kustomize patch or an example from the docs, may omit the version and the storage.
  const isExcerpt = isIncomplete || (spec !== undefined && lacksReplicas(spec));
  const errors = [...checkTidbCluster(root), ...validateTidbCluster(root)];
  const webhookErrors = refusedAtCreation(root).filter(
    ({ upstreamPath }) => !isExcerpt || upstreamPath !== 'spec.version',
  );
  return [
    ...errors.filter(({ code }) => !isExcerpt || code !== 'operator/storage-request'),
    ...mergedByHabit(webhookErrors).map(asWarning),
    ...shrunkSinceSaved(root),
  ];
}

/** Returns whether a finding is about a missing field. A patch may omit fields that its base manifest has. */
export function isAboutMissingField({ code, message, upstreamPath }: Finding): boolean {
  return (
    code === 'operator/required' ||
    code === 'operator/storage-request' ||
    (code === 'operator/webhook' && upstreamPath === 'spec.version') ||
    (code === 'operator/replicas' && message.template === replicasMessages.missing)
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
  const errors = checkGroup(root, old).filter(({ code }) => code === 'operator/update');
  return [...errors, ...compareGroups(root, old), ...compareVersions(root, old)];
}

/** Images in place of `baseImage` and `version` are one habit, so the first finding stands for the others. */
function mergedByHabit([first, ...others]: readonly Finding[]): Finding[] {
  return first ? [{ ...first, related: others.map(({ at, message }) => ({ at, message })) }] : [];
}

function asWarning(finding: Finding): Finding {
  return { ...finding, severity: 'warning' };
}
