import { parseVersion, type Version } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { pdAndTiDB } from '../example';
import { related, removalFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { mapOf, writtenIn } from './instances';

/** Those that are released and tested as one version. */
const core = ['pd', 'tidb', 'tikv', 'tiflash', 'tso', 'scheduling'];

const topology = (version: string) => `# regionwise: version=v8.5.1
${pdAndTiDB}component_versions:
  tikv: ${version}
`;

export const componentVersion: Rule = {
  code: 'tiup/component-version',
  severity: 'warning',
  title: tr('A core component of another version than the cluster'),
  why: tr(
    'PD, TiKV, TiDB and TiFlash are tested as one version. `component_versions` is for TiProxy, TiCDC and monitoring. PD does not accept a store that is older than the cluster, and going back to an older version is not supported. Differences in the last number are not reported.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
    'https://docs.pingcap.com/tidb/stable/upgrade-tidb-using-tiup',
    'tikv/pd: pkg/versioninfo/versioninfo.go, IsCompatible',
  ],
  liveCheck: "pd-ctl store | jq '.stores[].store.version'; pd-ctl config show cluster-version",
  example: { bad: topology('v7.5.4'), good: topology('v8.5.2') },
  check: function* (cluster, context) {
    const map = mapOf(cluster, context, 'component_versions');
    for (const component of core) {
      const at = writtenIn(map, component);
      if (map === undefined || at === undefined) continue;
      for (const found of judge(component, at, cluster))
        yield { ...found, fixes: removalFix(map, component) };
    }
  },
};

function* judge(component: string, at: ScalarNode, cluster: Cluster): Iterable<Violation> {
  const { value: version, origin, at: said } = cluster.version;
  const [own, whole] = [parseVersion(at.text), parseVersion(version)];
  if (own === undefined || whole === undefined || origin === 'default') return;
  const older = minorOf(own) < minorOf(whole);
  if (minorOf(own) === minorOf(whole)) return;
  yield {
    at,
    template: older ? messages.older : messages.newer,
    args: { component, own: at.text, version },
    related: said === undefined ? [] : [related(said, tr('The cluster.'))],
  };
}

const minorOf = ({ major, minor }: Version): number => major * 1000 + minor;

const messages = {
  older: tr(
    '{component} {own} next to a cluster of {version}: the two are not tested together, and PD does not accept older stores. Remove it.',
  ),
  newer: tr(
    '{component} {own} next to a cluster of {version}: the two are not tested together. Upgrade the whole cluster instead.',
  ),
};
