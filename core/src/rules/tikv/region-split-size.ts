/** Reports a `coprocessor.region-split-size` that makes Regions too large. */

import type { Severity } from '../../base/findings/finding';
import { type Template, tr } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import { gib, mib } from '../../base/units/factors';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

/** The thresholds for the Region size, the largest first. */
const thresholds: readonly {
  readonly above: number;
  readonly severity: Severity;
  readonly template: Template;
}[] = [
  {
    above: 10 * gib,
    severity: 'error',
    template: tr(
      'Regions of {size} exceed the 10 GiB that TiKV was designed for. A snapshot or a split of such a Region stalls its store.',
    ),
  },
  {
    above: gib,
    severity: 'warning',
    template: tr(
      'Regions of {size}: TiFlash, Dumpling and BR read whole Regions and run out of memory, and a leader takes minutes to move its data. Stay at 1 GiB or below.',
    ),
  },
  {
    above: 256 * mib,
    severity: 'information',
    template: tr(
      'Regions of {size} are larger than the 256 MiB that TiDB’s documentation advises: snapshots are slower, and concurrent exports take more memory.',
    ),
  },
];

export const regionSplitSize: Rule = {
  code: 'tikv/region-split-size',
  severity: 'warning',
  raisesToError: true,
  title: tr('Regions that are too large'),
  check: function* (cluster, context) {
    for (const { value } of findSetting(cluster, context, 'tikv', 'coprocessor.region-split-size')) {
      const scalar = asScalar(value);
      const bytes = scalar === undefined ? undefined : parseReadableSize(scalar.text);
      const threshold = thresholds.find(({ above }) => bytes !== undefined && bytes > above);
      if (scalar === undefined || threshold === undefined) continue;
      yield {
        at: scalar,
        severity: threshold.severity,
        template: threshold.template,
        args: { size: scalar.text },
      };
    }
  },
};
