/**
 * Checks TiFlash's `flash.service_addr` in a TidbCluster. It is required before v4.0.5, and must not be set from that
 * version on.
 */

import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { Pair } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import { findAll } from '../../input/formats/keys';
import { configPlace, podSetsOf } from '../k8s/pod-sets';
import { related, safeFix } from '../messages';
import type { Fix, Rule } from '../rule';

export const serviceAddr: Rule = {
  code: 'tiflash/service-addr',
  severity: 'error',
  onFragments: true,
  title: tr('flash.service_addr does not fit the TiFlash version'),
  check: function* (cluster, context) {
    const [firstPod] = context.ofRole('tiflash');
    if (cluster.kind !== 'tidbcluster' || firstPod === undefined) return;
    const { value: version, at: versionAt, origin } = cluster.version;
    const addressSettings = findAll(asMap(firstPod.config), 'flash.service_addr');
    const args = { version };
    // The topic is a key in the JSON result that says what a finding is about.
    const topic = 'tiflash/service-addr';
    if (!atLeast(version, 'v4.0.5')) {
      const [pods] = podSetsOf(cluster, 'tiflash');
      if (addressSettings.length > 0 || pods === undefined) return;
      yield { at: configPlace(pods), template: messages.needed, args, topic };
      return;
    }
    for (const { pair } of addressSettings) {
      yield {
        at: pair.key,
        severity: origin === 'default' ? 'information' : 'warning',
        template: messages.remove,
        args,
        related: [related(versionAt, tr('The version.'))],
        fixes: removeLineFix(pair),
        topic,
      };
    }
  },
};

const messages = {
  needed: tr(
    'TiFlash {version} needs flash.service_addr = "CLUSTER-tiflash-POD_NUM.CLUSTER-tiflash-peer.NAMESPACE.svc:3930".',
  ),
  remove: tr(
    'flash.service_addr must not be set since v4.0.5 ({version} here): it wins over the address that TiDB Operator sets. Remove it.',
  ),
};

/** Returns a fix that removes the setting's line. Returns no fix if anything else is on that line. */
function removeLineFix(pair: Pair): Fix[] {
  const { block, from, to } = pair;
  const start = block.text.lastIndexOf('\n', from - 1) + 1;
  const end = block.text.indexOf('\n', to);
  if (end < 0 || block.text.slice(start, end).trim() !== block.text.slice(from, to)) return [];
  const edit = { at: { block, from: start, to: end + 1 }, newText: '' };
  return safeFix(tr('Remove flash.service_addr'), {}, [edit]);
}
