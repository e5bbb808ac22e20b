/** What a cluster can run out of: one list for `size`, `survive` and `simulate`. */
import type { SizedRole } from '../../base/facts/hardware';
import type { Template } from '../../base/messages/message';

/** What uses resources, and has its nodes counted. */
export type Component = SizedRole | 'tiflash-write' | 'tiflash-compute';

export type Resource =
  | 'cpu'
  | 'memory'
  | 'disk-space'
  | 'disk-bandwidth'
  | 'iops'
  | 'connections'
  | 'network'
  | 'regions'
  | 'restore'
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
  restore: { en: 'restore speed', 'zh-cn': '恢复速度' },
  timestamps: { en: 'timestamps', 'zh-cn': '时间戳' },
};

/** The first resource that the present nodes run out of, or the one nearest to its limit. */
export interface DecidingLimit {
  readonly component: Component;
  readonly resource: Resource;
  /** The failure after which it is used most, as `--fail` takes it; null where no failure adds to the use. */
  readonly failure: string | null;
  /** Share that may be used. */
  readonly limit: number;
  /** The first month in which the use is beyond the limit, also past the horizon: 0 today, null not within 8 years. */
  readonly month: number | null;
  /** That month in the calendar, `2027-06`; null if it is not known. */
  readonly date: string | null;
  /** `Fullest TiKV disk after one store is lost`. */
  readonly title: string;
  readonly sentence: string;
}
