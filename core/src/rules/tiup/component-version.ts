/** Reports an entry of `component_versions` whose major or minor version differs from the cluster's. */

import { parseVersion, type Version } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { related, removalFix } from '../messages';
import type { Rule } from '../rule';
import { topologySectionOf, writtenScalarAt } from './instances';

/** The components that are released and tested together as one version. */
const coreComponents = ['pd', 'tidb', 'tikv', 'tiflash', 'tso', 'scheduling'];

export const componentVersion: Rule = {
  code: 'tiup/component-version',
  severity: 'warning',
  title: tr('A core component of another version than the cluster'),
  check: function* (cluster, context) {
    const componentVersions = topologySectionOf(cluster, context, 'component_versions');
    const { value: version, origin, at: versionAt } = cluster.version;
    const clusterVersion = parseVersion(version);
    if (componentVersions === undefined || clusterVersion === undefined || origin === 'default') return;
    for (const component of coreComponents) {
      const at = writtenScalarAt(componentVersions, component);
      const overriddenVersion = at && parseVersion(at.text);
      if (
        at === undefined ||
        overriddenVersion === undefined ||
        releaseRank(overriddenVersion) === releaseRank(clusterVersion)
      )
        continue;
      yield {
        at,
        template:
          releaseRank(overriddenVersion) < releaseRank(clusterVersion) ? messages.older : messages.newer,
        args: { component, own: at.text, version },
        related: [related(versionAt, tr('The cluster.'))],
        fixes: removalFix(componentVersions, component),
      };
    }
  },
};

/** Returns a number by which versions can be compared, ignoring the patch version. */
const releaseRank = ({ major, minor }: Version): number => major * 1000 + minor;

const messages = {
  older: tr(
    '{component} {own} next to a cluster of {version}: the two are not tested together, and PD does not accept older stores. Remove it.',
  ),
  newer: tr(
    '{component} {own} next to a cluster of {version}: the two are not tested together. Upgrade the whole cluster instead.',
  ),
};
