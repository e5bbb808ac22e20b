import { defaultRegionBytes } from '../../base/facts/region-size';
import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import { regionSplitBytes } from '../../input/config/region-size';
import { findPath } from '../../input/formats/keys';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting, sectionKey } from '../settings';

/**
 * The default of `max-merge-region-size` before v8.4.0, in MiB. That version made Regions larger and raised the
 * default to 54, but a cluster that is upgraded keeps the old value.
 */
const oldDefaultMib = 20;

export const mergeSizeBehind: Rule = {
  code: 'pd/merge-size-behind',
  severity: 'information',
  title: tr('Regions split at 256 MiB but merge only below 20 MiB'),
  check: function* (cluster, context) {
    const { version, running } = cluster;
    if (version.origin === 'default' || !atLeast(version.value, 'v8.4.0')) return;
    if (regionSplitBytes(cluster) !== defaultRegionBytes(version.value)) return;
    const key = 'schedule.max-merge-region-size';
    const written = asScalar(findSetting(cluster, context, 'pd', key).at(-1)?.value);
    const dumped = asScalar(findPath(running?.state.config, key)?.value);
    const effective = dumped ?? written;
    if (effective === undefined || !isAtMostOldDefault(effective)) return;
    yield {
      at: written ?? sectionKey(cluster, 'pd'),
      template: tr(
        'max-merge-region-size is {size} MiB, as before v8.4, while Regions split at 256 MiB: small ones stay. Set it to 54 (`pd-ctl config set max-merge-region-size 54`) and max-merge-region-keys to 540000.',
      ),
      args: { size: effective.text },
      related: [related(dumped, tr('The value that PD uses.'))],
    };
  },
};

function isAtMostOldDefault({ text }: ScalarNode): boolean {
  const size = Number(text);
  return size > 0 && size <= oldDefaultMib;
}
