/** The parts of the budgets in words. */

import type { Template } from '../../base/messages/message';
import type { BudgetPart } from '../results/budget';

/** In the order in which they are shown. */
export const partNames: Readonly<Record<BudgetPart['name'], Template>> = {
  'block-cache': { en: 'block cache', 'zh-cn': 'block cache' },
  memtables: { en: 'memtables', 'zh-cn': 'memtable' },
  raft: { en: 'Raft', 'zh-cn': 'Raft' },
  caches: { en: 'other caches', 'zh-cn': '其他缓存' },
  queries: { en: 'queries', 'zh-cn': '查询' },
  connections: { en: 'connections', 'zh-cn': '连接' },
  regions: { en: 'Regions', 'zh-cn': 'Region 元数据' },
  system: { en: 'system', 'zh-cn': '操作系统' },
  data: { en: 'data', 'zh-cn': '数据' },
  'old-versions': { en: 'old versions', 'zh-cn': '历史版本' },
  'raft-log': { en: 'Raft log', 'zh-cn': 'Raft 日志' },
  cache: { en: 'cache', 'zh-cn': '缓存' },
  temporary: { en: 'temporary files', 'zh-cn': '临时文件' },
  metrics: { en: 'metrics', 'zh-cn': '监控数据' },
  repair: { en: 'repair', 'zh-cn': '补副本空间' },
  reserve: { en: 'reserve', 'zh-cn': '预留空间' },
};

/** The same as a title. */
export function partTitle(name: BudgetPart['name']): Template {
  const { en, 'zh-cn': chinese } = partNames[name];
  return { en: en.charAt(0).toUpperCase() + en.slice(1), 'zh-cn': chinese };
}
