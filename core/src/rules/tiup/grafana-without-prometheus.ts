import { tr } from '../../base/messages/message';
import { placeOf } from '../../input/formats/tiup/effective';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const template = tr(
  'Grafana has no Prometheus to show, and the deployment fails halfway. Add “monitoring_servers”.',
);

export const grafanaWithoutPrometheus: Rule = {
  code: 'tiup/grafana-without-prometheus',
  severity: 'error',
  title: tr('Grafana without Prometheus'),
  check: onTopology(function* ({ instances }) {
    const grafana = instances.find(({ section }) => section.component === 'grafana');
    if (grafana === undefined || instances.some(({ section }) => section.component === 'prometheus')) return;
    yield { at: placeOf(grafana, 'host'), template };
  }),
};
