/** What a cluster can run out of: one list for `size`, `survive` and `simulate`. */
import type { Template } from '../../base/messages/message';

/** What uses resources, and has its nodes counted. */
export type Component = 'tidb' | 'tikv' | 'pd' | 'tiflash' | 'tiflash-write' | 'tiflash-compute';

export type Resource =
  | 'cpu'
  | 'memory'
  | 'disk-space'
  | 'disk-bandwidth'
  | 'iops'
  | 'connections'
  | 'network'
  | 'regions'
  | 'timestamps';

/** As a sentence names them. */
export const resourceNames: Readonly<Record<Resource, Template>> = {
  cpu: { en: 'CPU', 'zh-cn': 'CPU' },
  memory: { en: 'memory', 'zh-cn': '内存' },
  'disk-space': { en: 'disk space', 'zh-cn': '磁盘空间' },
  'disk-bandwidth': { en: 'disk bandwidth', 'zh-cn': '磁盘带宽' },
  iops: { en: 'disk IOPS', 'zh-cn': '磁盘 IOPS' },
  connections: { en: 'connections', 'zh-cn': '连接数' },
  network: { en: 'network bandwidth', 'zh-cn': '网络带宽' },
  regions: { en: 'Region capacity', 'zh-cn': 'Region 数量' },
  timestamps: { en: 'timestamps', 'zh-cn': '时间戳' },
};
