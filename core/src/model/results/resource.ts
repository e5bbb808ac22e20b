/** Lists the resources that a cluster can run out of, for the `size`, `survive` and `simulate` commands. */

import type { SizedRole } from '../../base/facts/hardware';
import { type Template, tr, trAs } from '../../base/messages/message';
import type { Words } from '../../base/messages/rendered';

/** A kind of node whose count the sizing determines. */
export type Component = SizedRole | 'tiflash-write' | 'tiflash-compute';

/**
 * A resource that can run out. Three of them are not hardware:
 * - `regions`: the number of Regions that a store can manage.
 * - `restore`: the speed at which a backup is restored.
 * - `timestamps`: the rate at which PD can issue timestamps.
 */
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
  /** The fraction of the resource that may be used. */
  readonly limit: number;
  /**
   * The first month in which the use exceeds the limit, even past the horizon. 0 is today. Null if that does not
   * happen within 8 years.
   */
  readonly month: number | null;
  /** The days from today to the last day within the limit. Null with `month`. */
  readonly daysLeft: number | null;
  /** The calendar month of `month`, such as `2027-06`. Null if it is unknown. */
  readonly date: string | null;
  /** A title, such as `Fullest TiKV disk after one store is lost`. */
  readonly title: Words;
  readonly sentence: Words;
}
