import { defaultRegionBytes } from '../../base/facts/region-size';
import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import { regionSplitBytes } from '../../input/config/region-size';
import { findPath } from '../../input/formats/keys';
import { exampleTopology } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting, sectionKey } from '../settings';

/** The default before v8.4.0, in MiB; from then on it is 54, but only for clusters founded since. */
const oldDefaultMib = 20;

const topology = (size: number) =>
  exampleTopology({ version: 'v8.5.0', pdConfig: [`schedule.max-merge-region-size: ${size}`] });

export const mergeSizeBehind: Rule = {
  code: 'pd/merge-size-behind',
  severity: 'information',
  title: tr('Regions split at 256 MiB but merge only below 20'),
  why: tr(
    'Since v8.4 TiKV splits Regions at 256 MiB instead of 96, also in a cluster that was upgraded. PD keeps its old limits for merging there: 20 MiB where new clusters have 54. Regions that were made at 96 MiB then never grow together, and their number hardly falls. Raise `max-merge-region-size` to 54 and `max-merge-region-keys` to 540000, or hold the split size at 96 MiB.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/massive-regions-best-practices',
    'https://docs.pingcap.com/tidb/stable/pd-configuration-file',
  ],
  liveCheck: 'pd-ctl config show',
  example: { bad: topology(20), good: topology(54) },
  check: function* (cluster, context) {
    const { version, running } = cluster;
    if (version.origin === 'default' || !atLeast(version.value, 'v8.4.0')) return;
    if (regionSplitBytes(cluster) !== defaultRegionBytes(version.value)) return;
    const key = 'schedule.max-merge-region-size';
    const written = asScalar(findSetting(cluster, context, 'pd', key).at(-1)?.value);
    const dumped = asScalar(findPath(running?.state.config, key)?.value);
    const inForce = dumped ?? written;
    if (inForce === undefined || !isOld(inForce)) return;
    yield {
      at: written ?? sectionKey(cluster, 'pd'),
      template: tr(
        'max-merge-region-size is {size} MiB, as before v8.4, while Regions split at 256 MiB: small ones stay. Set it to 54 (`pd-ctl config set max-merge-region-size 54`) and max-merge-region-keys to 540000.',
      ),
      args: { size: inForce.text },
      related: dumped === undefined ? [] : [related(dumped, tr('What PD obeys.'))],
    };
  },
};

function isOld({ text }: ScalarNode): boolean {
  const size = Number(text);
  return size > 0 && size <= oldDefaultMib;
}
