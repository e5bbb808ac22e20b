/** What keeps PD from merging Regions that are small or empty. */
import type { Template } from '../../base/messages/message';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Obstacle } from '../../model/results/why-result';
import type { Explainer } from './explainer';

const messages = {
  off: { en: '{key} is 0: Regions are not merged.', 'zh-cn': '{key} 为 0：不会合并 Region。' },
  tablesApart: {
    en: 'enable-cross-table-merge is false: each table keeps its own Region, even one that was dropped or \
is empty.',
    'zh-cn': 'enable-cross-table-merge 为 false：每张表各保留一个 Region，已删除的表和空表也是如此。',
  },
} satisfies Record<string, Template>;

export function mergeObstacles(explainer: Explainer): readonly Obstacle[] {
  const { view } = explainer.cluster;
  const { mergeScheduleLimit, maxMergeRegionSizeMib, enableCrossTableMerge } = view.config.schedule;
  const off = [
    ...(mergeScheduleLimit === 0 ? ['merge-schedule-limit'] : []),
    ...(maxMergeRegionSizeMib === 0 ? ['max-merge-region-size'] : []),
  ];
  if (off.length > 0) {
    return off.map((key) => ({ code: `${key}-zero`, sentence: explainer.format(messages.off, { key }) }));
  }
  const isApart = view.config.keyType === 'table' && !enableCrossTableMerge && areMostlySmall(view);
  return isApart ? [{ code: 'merge-within-tables', sentence: explainer.format(messages.tablesApart) }] : [];
}

/** Else hardly any Region waits to be merged. */
function areMostlySmall({ stores, config }: ClusterView): boolean {
  const regions = stores.reduce((sum, { regionCount }) => sum + regionCount, 0);
  const sizeMib = stores.reduce((sum, { regionSizeMib }) => sum + regionSizeMib, 0);
  return regions > 0 && sizeMib / regions <= config.schedule.maxMergeRegionSizeMib;
}
