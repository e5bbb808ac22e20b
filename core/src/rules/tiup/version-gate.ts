import { tr } from '../../base/messages/message';
import { find, mapAt } from '../../base/text/tree/walk';
import { decodeUntypedMap } from '../../input/formats/tiup/decode';
import { placeOf } from '../../input/formats/tiup/effective';
import {
  supportsCdcClusterId,
  supportsCdcConfig,
  supportsTiKVCdc,
} from '../../input/formats/tiup/version-gates';
import type { Rule, Template, Violation } from '../rule';
import { onTopology } from './instances';

const messages = {
  cdcConfig: tr(
    'TiCDC {version} takes no configuration, and the deployment fails halfway. It needs v4.0.13 or newer; otherwise remove “config”.',
  ),
  clusterId: tr(
    'TiCDC {version} does not have “ticdc_cluster_id”, and the deployment fails halfway. It needs v6.2.0 or newer; otherwise remove it.',
  ),
  kvcdc: tr(
    'TiKV-CDC needs a cluster of v6.2.0 or newer, and this one is {version}: the deployment fails halfway. Remove “kvcdc_servers”.',
  ),
} as const;

/** Reports a component or a setting that this version of the cluster does not support yet. */
export const versionGate: Rule = {
  code: 'tiup/version-gate',
  severity: 'error',
  title: tr('A feature that this version does not have yet'),
  check: onTopology(function* (topology, version) {
    const args = { version };
    const sharedCdcConfig = mapAt(topology.root, 'server_configs', 'cdc');
    for (const instance of topology.instances) {
      const { section, node, values } = instance;
      const violationAt = (field: string, template: Template): Violation => {
        return { at: placeOf(instance, field), template, args };
      };
      if (section.component === 'tikv-cdc' && !supportsTiKVCdc(version))
        yield violationAt('host', messages.kvcdc);
      if (section.component !== 'cdc') continue;
      const config = find(node, 'config');
      const hasConfig =
        Object.keys({ ...decodeUntypedMap(sharedCdcConfig), ...decodeUntypedMap(config?.value) }).length > 0;
      if (hasConfig && !supportsCdcConfig(version)) {
        yield { ...violationAt('host', messages.cdcConfig), at: config?.key ?? placeOf(instance, 'host') };
      }
      if (Object.hasOwn(values, 'ticdc_cluster_id') && !supportsCdcClusterId(version)) {
        yield violationAt('ticdc_cluster_id', messages.clusterId);
      }
    }
  }),
};
