import { tr } from '../../base/messages/message';
import { asScalar, find } from '../../base/text/tree/walk';
import { retentionSize, retentionTime, retentionTimeField } from '../../input/formats/tiup/retention';
import { pdAndTiDB } from '../example';
import { related, removalFix } from '../messages';
import type { Rule } from '../rule';
import { instancesOf, writtenIn } from './instances';

const topology = (retention: string) => `${pdAndTiDB}monitoring_servers:
  - host: 10.0.4.1
    storage_retention: ${retention}
`;

export const retention: Rule = {
  code: 'tiup/retention',
  severity: 'warning',
  title: tr('A retention that TiUP does not take'),
  why: tr(
    'TiUP accepts `storage_retention_time` and the older `storage_retention` in whole days, `15d`, and `storage_retention_size` as a whole number with a unit, `50GB`. It silently replaces anything else: the time by 30 days, the size by no limit. If a size is set, the start script does not pass the time (information).',
  ),
  sources: [
    'pingcap/tiup: pkg/cluster/template/scripts/monitoring.go; embed/templates/scripts/run_prometheus.sh.tpl',
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
  ],
  liveCheck: 'curl http://<prometheus>:9090/api/v1/status/flags',
  onFragments: true,
  example: { bad: topology('4w'), good: topology('28d') },
  check: function* (cluster, context) {
    for (const { section, node } of instancesOf(cluster, context)) {
      if (section.component !== 'prometheus') continue;
      const field = retentionTimeField((name) => asScalar(find(node, name)?.value)?.text);
      const time = writtenIn(node, field);
      const size = writtenIn(node, 'storage_retention_size');
      if (time !== undefined && retentionTime(time.text) !== time.text.trim()) {
        yield { at: time, template: messages.time, args: { value: time.text } };
      }
      if (size === undefined) continue;
      if (retentionSize(size.text) === '')
        yield { at: size, template: messages.size, args: { value: size.text } };
      else if (time !== undefined) {
        yield {
          at: time,
          severity: 'information',
          template: messages.both,
          fixes: removalFix(node, field),
          related: [related(size, tr('The size.'))],
        };
      }
    }
  },
};

const messages = {
  time: tr('TiUP takes only whole days, and keeps 30 days instead of {value}. Write it in days, as 15d.'),
  size: tr(
    'TiUP does not accept {value} as a size, and sets no limit. Write a whole number with a unit, as 50GB.',
  ),
  both: tr('If storage_retention_size is set, the time has no effect: Prometheus gets only the size.'),
};
