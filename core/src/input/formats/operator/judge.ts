/** A TidbCluster as `check` tells of it: what is refused, but for what an excerpt leaves out. */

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
 * What the API server and TiDB Operator refuse, and as warnings what the webhook would: it is off by default. `fragment`:
 * the manifest shows a part of a cluster.
 */
export function judgeManifest(root: MapNode, fragment: boolean): Finding[] {
  const spec = mapAt(root, 'spec');
  const isPart = fragment && find(spec, 'cluster') === undefined;
  // An overlay, a page's excerpt: the rest has what is not here.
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

/** It tells of a field that is not there: a patch leaves it to the manifest that it is laid over. */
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

/** What is wrong with the step from `old` to `root`, two states of one object; not what is wrong with `root` by itself. */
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
