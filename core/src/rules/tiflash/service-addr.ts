/**
 * Checks TiFlash's `flash.service_addr` in a TidbCluster. It is required before v4.0.5, and must not be set from that
 * version on.
 */

import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { removePair } from '../../base/text/edit/edit';
import { removeTomlKey } from '../../base/text/edit/toml-edit';
import type { MapNode, Pair } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import { findAll } from '../../input/formats/keys';
import { tomlSourceScalarOf } from '../../input/formats/operator/config/config';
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
    const config = asMap(firstPod.config);
    const addressSettings = findAll(config, 'flash.service_addr');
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
        fixes: config ? removalFixes(config, pair) : [],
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

/** Returns a fix that removes the setting from a configuration in TOML or in YAML. */
function removalFixes(config: MapNode, pair: Pair): Fix[] {
  const tomlScalar = tomlSourceScalarOf(config);
  // In YAML, the pair is in the configuration itself if its key is dotted, and otherwise below `flash`.
  const maps = [config, ...findAll(config, 'flash').flatMap(({ value }) => asMap(value) ?? [])];
  const edits = tomlScalar
    ? removeTomlKey(tomlScalar, ['flash', 'service_addr'])
    : maps.flatMap((map) => removePair(map, pair));
  return safeFix(tr('Remove flash.service_addr'), {}, edits);
}
