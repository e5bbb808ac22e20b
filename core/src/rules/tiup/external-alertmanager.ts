import { tr } from '../../base/messages/message';
import { readInteger } from '../../base/text/tree/scalar';
import { asMap, asScalar, asSequence, find } from '../../base/text/tree/walk';
import { pdAndTiDB } from '../example';
import { valueFix } from '../messages';
import type { Rule } from '../rule';
import { eachInstance, instancesOf } from './instances';

const topology = (port: string) => `${pdAndTiDB}monitoring_servers:
  - host: 10.0.1.1
    external_alertmanagers:
      - host: 10.0.9.1
        web_port: ${port}
`;

export const externalAlertmanager: Rule = {
  code: 'tiup/external-alertmanager',
  severity: 'warning',
  title: tr('An Alertmanager at a port that does not exist'),
  why: tr(
    'TiUP checks the ports of what it deploys, and not those of an Alertmanager elsewhere. Prometheus starts, and no alert ever arrives.',
  ),
  sources: ['pingcap/tiup: pkg/cluster/spec/validate.go, portInvalidDetect'],
  liveCheck: 'curl http://10.0.9.1:9093/-/healthy',
  onFragments: true,
  example: { bad: topology('90930'), good: topology('9093') },
  check: function* (cluster, context) {
    yield* ofInstances(instancesOf(cluster, context));
  },
};

const ofInstances = eachInstance(function* ({ node }) {
  for (const item of asSequence(find(node, 'external_alertmanagers')?.value)?.items ?? []) {
    const at = asScalar(find(asMap(item), 'web_port')?.value);
    const port = at === undefined || at.template ? undefined : readInteger(at, 'tiup');
    if (at === undefined || !port?.ok || (port.value > 0 && port.value < 65536)) continue;
    yield {
      at,
      template: tr(
        'There is no port {port}: no alert arrives at this Alertmanager. Write 1 … 65535, 9093 by default.',
      ),
      args: { port: at.text },
      fixes: [valueFix(at, '9093')],
    };
  }
});
