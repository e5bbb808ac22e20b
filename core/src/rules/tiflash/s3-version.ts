import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { disaggregatedNodes } from './disaggregation';

export const s3Version: Rule = {
  code: 'tiflash/s3-version',
  severity: 'error',
  onFragments: true,
  title: tr('Disaggregated TiFlash in a version that does not fully support it'),
  check: function* (cluster, context) {
    const { value: version, at: versionAt, origin } = cluster.version;
    const [firstNode] = disaggregatedNodes(cluster, context);
    if (firstNode?.modeScalar === undefined || origin === 'default' || atLeast(version, 'v7.4.0')) return;
    const isExperimental = atLeast(version, 'v7.0.0');
    yield {
      at: firstNode.modeScalar,
      severity: isExperimental ? 'warning' : 'error',
      template: isExperimental ? messages.experimental : messages.unsupported,
      args: { version },
      related: [related(versionAt, tr('The version.'))],
    };
  },
};

const messages = {
  unsupported: tr(
    'TiFlash {version} knows no Write and Compute Nodes: they came with v7.0.0, and for production with v7.4.0.',
  ),
  experimental: tr(
    'In {version} Write and Compute Nodes are an experiment. For production use v7.4.0 or newer.',
  ),
};
