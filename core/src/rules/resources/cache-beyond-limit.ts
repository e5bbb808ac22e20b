import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { configContextOf } from '../../input/config/maps';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { cachesInLimits } from './memory/caches-in-limits';

export const cacheBeyondLimit: Rule = {
  code: 'resources/cache-beyond-limit',
  severity: 'error',
  title: tr('A block cache beyond the process’s memory limit'),
  onFragments: true,
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const refuses = atLeast(configContextOf(cluster, 'tikv').version, 'v7.3.0');
    for (const { share, violation } of cachesInLimits(cluster, context)) {
      const template = share < 1 ? messages.much : share > 1 && refuses ? messages.all : messages.killed;
      yield { ...violation, template };
    }
  },
};

const messages = {
  all: tr(
    'The block cache of {cache} does not fit into memory_limit ({limit}): TiKV does not start. {wanted} ({usual} %) is the usual size.',
  ),
  killed: tr(
    'The block cache of {cache} does not fit into memory_limit ({limit}): TiKV is killed once it has filled up. {wanted} ({usual} %) is the usual size.',
  ),
  much: tr(
    'The block cache takes {share} % of memory_limit ({limit}), and TiKV needs the rest and more under load. {wanted} ({usual} %) is the usual size.',
  ),
};
