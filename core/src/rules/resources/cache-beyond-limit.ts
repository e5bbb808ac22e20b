import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { configContextOf } from '../../input/config/maps';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { oversizedCaches } from './memory/caches-in-limits';

/** Reports a TiKV block cache that exceeds the process's `memory_limit`, or leaves too little of it. */
export const cacheBeyondLimit: Rule = {
  code: 'resources/cache-beyond-limit',
  severity: 'error',
  title: tr('A block cache beyond the process’s memory limit'),
  onFragments: true,
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    // Since v7.3, TiKV does not start with a cache that is larger than its memory.
    const refusesToStart = atLeast(configContextOf(cluster, 'tikv').version, 'v7.3.0');
    for (const { share: shareOfLimit, violation } of oversizedCaches(cluster, context)) {
      const template =
        shareOfLimit < 1
          ? messages.tooLittleLeft
          : shareOfLimit > 1 && refusesToStart
            ? messages.doesNotStart
            : messages.killed;
      yield { ...violation, template };
    }
  },
};

const messages = {
  doesNotStart: tr(
    'The block cache of {cache} does not fit into memory_limit ({limit}): TiKV does not start. {advice}',
  ),
  killed: tr(
    'The block cache of {cache} does not fit into memory_limit ({limit}): TiKV is killed once it has filled up. {advice}',
  ),
  tooLittleLeft: tr(
    'The block cache takes {share} % of memory_limit ({limit}), and the rest may be too little for TiKV under load. {advice}',
  ),
};
