import { tr } from '../../base/messages/message';
import { idOf, placeOf } from '../../input/formats/tiup/effective';
import { pdAndTiDB } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf } from './instances';

const topology = (second: string) => `${pdAndTiDB}monitoring_servers:
  - host: 10.0.4.1
${second}`;

export const severalPrometheus: Rule = {
  code: 'tiup/several-prometheus',
  severity: 'information',
  title: tr('Several Prometheus, of which one is used'),
  why: tr(
    'Every Prometheus scrapes the whole cluster, but PD’s metrics address, the dashboard and Grafana use only the first of the list. When that one fails, they show nothing, although the others have all the data.',
  ),
  sources: [
    'pingcap/tiup: pkg/cluster/spec/pd.go, InitConfig; pkg/cluster/spec/grafana.go',
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
  ],
  liveCheck: 'pd-ctl config show server',
  example: { bad: topology('  - host: 10.0.4.2\n'), good: topology('') },
  check: function* (cluster, context) {
    const all = instancesOf(cluster, context).filter(({ section }) => section.component === 'prometheus');
    const [first, second] = all;
    if (first === undefined || second === undefined) return;
    yield {
      at: placeOf(second, 'host'),
      template: tr(
        'All {count} Prometheus scrape the cluster, but Grafana, the dashboard and PD use only {first}.',
      ),
      args: { count: all.length, first: idOf(first) },
      related: [related(placeOf(first, 'host'), tr('The first.'))],
    };
  },
};
