import { placeOf } from '../../input/formats/tiup/effective';
import { pdAndTiDB, sections } from '../example';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  en: 'Grafana has no Prometheus to show, and the deployment fails halfway. Add “monitoring_servers”.',
  'zh-cn': 'Grafana 没有可用的 Prometheus，部署会中途失败。请添加“monitoring_servers”。',
} as const;

/** Grafana with nothing to show. */
export const grafanaWithoutPrometheus: Rule = {
  code: 'tiup/grafana-without-prometheus',
  severity: 'error',
  title: { en: 'Grafana without Prometheus', 'zh-cn': '有 Grafana 而没有 Prometheus' },
  why: {
    en: 'TiUP points Grafana at a Prometheus of the cluster. Without one the deployment fails when the configurations are written, after the machines have been touched.',
    'zh-cn':
      'TiUP 会让 Grafana 连接集群的 Prometheus。没有 Prometheus 时，部署会在生成配置时失败，此时已对机器进行了操作。',
  },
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
