import { tr } from '../../base/messages/message';
import { idOf, placeOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf } from './instances';

export const severalPrometheus: Rule = {
  code: 'tiup/several-prometheus',
  severity: 'information',
  onFragments: true,
  title: tr('Several Prometheus, of which one is used'),
  check: function* (cluster, context) {
    const servers = instancesOf(cluster, context).filter(({ section }) => section.component === 'prometheus');
    const [first, second] = servers;
    if (first === undefined || second === undefined) return;
    yield {
      at: placeOf(second, 'host'),
      template: tr(
        'All {count} Prometheus scrape the cluster, but Grafana, the dashboard and PD use only {first}.',
      ),
      args: { count: servers.length, first: idOf(first) },
      related: [related(placeOf(first, 'host'), tr('The first.'))],
    };
  },
};
