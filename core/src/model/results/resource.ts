/** What a cluster can run out of: one list for `size`, `survive` and `simulate`. */

import type { SizedRole } from '../../base/facts/hardware';
import { type Template, tr, trAs } from '../../base/messages/message';
import type { Words } from '../../base/messages/rendered';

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
  cpu: tr('CPU'),
  memory: tr('memory'),
  'disk-space': tr('disk space'),
  'disk-bandwidth': tr('disk bandwidth'),
  iops: tr('disk IOPS'),
  connections: trAs('resource', 'connections'),
  network: tr('network bandwidth'),
  regions: tr('Region capacity'),
  restore: tr('restore speed'),
  timestamps: tr('timestamps'),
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
  readonly title: Words;
  readonly sentence: Words;
}
