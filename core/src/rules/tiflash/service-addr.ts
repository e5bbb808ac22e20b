import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { Pair } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import { findAll } from '../../input/formats/keys';
import { withTiFlash } from '../k8s/example';
import { configPlace, podSetsOf } from '../k8s/pod-sets';
import { related, safeFix } from '../messages';
import type { Fix, Rule } from '../rule';

const address = 'service_addr = "orders-tiflash-POD_NUM.orders-tiflash-peer.shop.svc:3930"';

export const serviceAddr: Rule = {
  code: 'tiflash/service-addr',
  severity: 'error',
  title: tr('flash.service_addr of a version that does not fit'),
  why: tr(
    'On Kubernetes TiDB Operator sets the address that TiFlash listens on, and a value of your own wins over it. Up to v4.0.4 it had to be set to the name of the Pod (an error where it is missing); since v4.0.5 it must not be, and has to go when you upgrade (a warning).',
  ),
  sources: ['https://docs.pingcap.com/tidb-in-kubernetes/stable/deploy-tiflash'],
  example: {
    bad: withTiFlash(`[flash]\ncompact_log_min_rows = 40960\n${address}`),
    good: withTiFlash('[flash]\ncompact_log_min_rows = 40960'),
  },
  check: function* (cluster, context) {
    const [first] = context.ofRole('tiflash');
    if (cluster.kind !== 'tidbcluster' || first === undefined) return;
    const { value: version, at, origin } = cluster.version;
    const set = findAll(asMap(first.config), 'flash.service_addr');
    const args = { version };
    const topic = 'tiflash/service-addr';
    if (!atLeast(version, 'v4.0.5')) {
      const [pods] = podSetsOf(cluster, 'tiflash');
      if (set.length > 0 || pods === undefined) return;
      yield { at: configPlace(pods), template: messages.needed, args, topic };
      return;
    }
    for (const { pair } of set) {
      yield {
        at: pair.key,
        severity: origin === 'default' ? 'information' : 'warning',
        template: messages.remove,
        args,
        related: at === undefined ? [] : [related(at, tr('The version.'))],
        fixes: withoutLine(pair),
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

/** Where the pair is a line by itself, as in a literal block. */
function withoutLine(pair: Pair): Fix[] {
  const { block, from, to } = pair;
  const start = block.text.lastIndexOf('\n', from - 1) + 1;
  const end = block.text.indexOf('\n', to);
  if (end < 0 || block.text.slice(start, end).trim() !== block.text.slice(from, to)) return [];
  const edit = { at: { block, from: start, to: end + 1 }, newText: '' };
  return [safeFix(tr('Remove flash.service_addr'), {}, [edit])];
}
