import { parseVersion, type Version } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { related, removalFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { mapOf, writtenIn } from './instances';

/** Those that are released and tested as one version. */
const core = ['pd', 'tidb', 'tikv', 'tiflash', 'tso', 'scheduling'];

export const componentVersion: Rule = {
  code: 'tiup/component-version',
  severity: 'warning',
  title: tr('A core component of another version than the cluster'),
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
