import { tr } from '../../base/messages/message';
import { placeOf } from '../../input/formats/tiup/effective';
import { pdAndTiDB, sections } from '../example';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = tr(
  'Grafana has no Prometheus to show, and the deployment fails halfway. Add “monitoring_servers”.',
);

/** Grafana with nothing to show. */
export const grafanaWithoutPrometheus: Rule = {
  code: 'tiup/grafana-without-prometheus',
  severity: 'error',
  title: tr('Grafana without Prometheus'),
  why: tr(
    'TiUP points Grafana at a Prometheus of the cluster. Without one the deployment fails when the configurations are written, after the machines have been touched.',
  ),
  sources: ['pingcap/tiup pkg/cluster/spec/grafana.go, InitConfig'],
  example: {
    bad: pdAndTiDB + sections({ grafana: ['10.0.4.1'] }),
    good: pdAndTiDB + sections({ monitoring: ['10.0.4.1'], grafana: ['10.0.4.1'] }),
  },
  check: onTopology(function* ({ instances }) {
    const grafana = instances.find(({ section }) => section.component === 'grafana');
    if (grafana === undefined || instances.some(({ section }) => section.component === 'prometheus')) return;
    yield { at: placeOf(grafana, 'host'), template: messages };
  }),
};
