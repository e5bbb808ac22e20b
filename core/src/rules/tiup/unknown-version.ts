import { parseVersion } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { entries } from '../../base/text/tree/walk';
import { pdAndTiDB } from '../example';
import type { Rule } from '../rule';
import { mapOf, writtenIn } from './instances';

/** What TiUP has names for, beside numbers. */
const names = new Set(['latest', 'nightly']);

const topology = (version: string) => `${pdAndTiDB}component_versions:
  prometheus: ${version}
`;

export const unknownVersion: Rule = {
  code: 'tiup/unknown-version',
  severity: 'error',
  title: tr('A version that no component has'),
  why: tr(
    'TiUP asks its mirror for `component_versions` as written, without a check. If there is no such version, the deployment stops at the download, when directories have been created.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
    'pingcap/tiup: pkg/cluster/spec/spec.go, ComponentVersions',
  ],
  liveCheck: 'tiup list prometheus',
  onFragments: true,
  example: { bad: topology('stable'), good: topology('v2.49.1') },
  check: function* (cluster, context) {
    const map = mapOf(cluster, context, 'component_versions');
    for (const { key } of map === undefined ? [] : entries(map)) {
      const at = writtenIn(map, key.text);
      if (at === undefined || names.has(at.text) || parseVersion(at.text) !== undefined) continue;
      yield {
        at,
        template: tr(
          '{version} is not a version of {component}: TiUP finds no package of that name. Write one like v8.5.1.',
        ),
        args: { version: at.text, component: key.text },
      };
    }
  },
};
