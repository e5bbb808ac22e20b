import { parseVersion, type Version } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { related, removalFix } from '../messages';
import type { Rule } from '../rule';
import { mapOf, writtenIn } from './instances';

/** The components that are released and tested together as one version. */
const core = ['pd', 'tidb', 'tikv', 'tiflash', 'tso', 'scheduling'];

export const componentVersion: Rule = {
  code: 'tiup/component-version',
  severity: 'warning',
  title: tr('A core component of another version than the cluster'),
  check: function* (cluster, context) {
    const map = mapOf(cluster, context, 'component_versions');
    const { value: version, origin, at: said } = cluster.version;
    const whole = parseVersion(version);
    if (map === undefined || whole === undefined || origin === 'default') return;
    for (const component of core) {
      const at = writtenIn(map, component);
      const own = at && parseVersion(at.text);
      if (at === undefined || own === undefined || minorOf(own) === minorOf(whole)) continue;
      yield {
        at,
        template: minorOf(own) < minorOf(whole) ? messages.older : messages.newer,
        args: { component, own: at.text, version },
        related: [related(said, tr('The cluster.'))],
        fixes: removalFix(map, component),
      };
    }
  },
};

const minorOf = ({ major, minor }: Version): number => major * 1000 + minor;

const messages = {
  older: tr(
    '{component} {own} next to a cluster of {version}: the two are not tested together, and PD does not accept older stores. Remove it.',
  ),
  newer: tr(
    '{component} {own} next to a cluster of {version}: the two are not tested together. Upgrade the whole cluster instead.',
  ),
};
