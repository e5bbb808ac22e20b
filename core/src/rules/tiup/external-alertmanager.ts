import { tr } from '../../base/messages/message';
import { readInteger } from '../../base/text/tree/scalar';
import { asMap, itemsAt, scalarAt } from '../../base/text/tree/walk';
import { valueFix } from '../messages';
import type { Rule } from '../rule';
import { onEachInstance } from './instances';

export const externalAlertmanager: Rule = {
  code: 'tiup/external-alertmanager',
  severity: 'warning',
  title: tr('An Alertmanager at a port that does not exist'),
  onFragments: true,
  check: onEachInstance(function* ({ node }) {
    for (const item of itemsAt(node, 'external_alertmanagers')) {
      const webPort = scalarAt(asMap(item), 'web_port');
      const parsedPort = webPort === undefined || webPort.template ? undefined : readInteger(webPort, 'tiup');
      if (webPort === undefined || !parsedPort?.ok || (parsedPort.value > 0 && parsedPort.value < 65536))
        continue;
      yield {
        at: webPort,
        template: tr(
          'There is no port {port}: no alert arrives at this Alertmanager. Write 1 … 65535, 9093 by default.',
        ),
        args: { port: webPort.text },
        fixes: valueFix(webPort, '9093'),
      };
    }
  }),
};
