/** Lists the resources that a cluster can run out of, for `size`, `survive` and `simulate`. */

import type { SizedRole } from '../../base/facts/hardware';
import { type Template, tr, trAs } from '../../base/messages/message';
import type { Words } from '../../base/messages/rendered';

/** A kind of node that uses resources and is counted. */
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

/** The names of the resources for use in a sentence. */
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
  /** The failure that raises the use most, in the syntax of `--fail`. Null if no failure raises it. */
  readonly failure: string | null;
  /** The fraction that may be used. */
  readonly limit: number;
  /**
   * The first month in which the use exceeds the limit, even past the horizon. 0 is today, and null is not within 8
   * years.
   */
  readonly month: number | null;
  /** The calendar month of `month`, such as `2027-06`. Null if it is unknown. */
  readonly date: string | null;
  /** A title, such as `Fullest TiKV disk after one store is lost`. */
  readonly title: Words;
  readonly sentence: Words;
}
