/** Reports `storage.reserve-space: 0`, which switches off TiKV's guard against a full disk. */

import { tr } from '../../base/messages/message';
import { sourceOf } from '../../base/text/tree/place';
import { asScalar } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import { isTrialCluster } from '../../input/formats/plan/trial-cluster';
import { valueFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

/** Up to this size, the default reserve takes much of a disk, so that tests on such disks need the setting. */
const maxTestDiskBytes = 25 * 1024 ** 3;

export const noReserve: Rule = {
  code: 'tikv/no-reserve',
  severity: 'warning',
  title: tr('TiKV has no guard against a full disk'),
  check: function* (cluster, context) {
    const hasTestDisks = context.tikv.every(
      ({ resources }) => (resources.diskBytes?.value ?? Infinity) <= maxTestDiskBytes,
    );
    if (hasTestDisks || isTrialCluster(cluster, context.plan)) return;
    for (const { value } of findSetting(cluster, context, 'tikv', 'storage.reserve-space')) {
      const at = asScalar(value);
      if (at === undefined || parseReadableSize(at.text) !== 0) continue;
      // TOML needs quotes around a size with a unit.
      const fixed = sourceOf(at) === '0' ? '"5GB"' : sourceOf(at).replace(at.text, '5GB');
      yield {
        at,
        template: tr(
          'With a reserve of 0, TiKV writes until its disk is full, and then goes down until you free some space. Use the default of 5GB, with which it refuses writes in time and keeps serving reads.',
        ),
        fixes: valueFix(at, fixed),
      };
    }
  },
};
