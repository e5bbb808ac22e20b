/** Defines the record that has a cloud's list prices. All prices are in USD, on demand and without tax. */

import { gib } from '../../units/factors';
import type { CloudName, MachineType } from './machine-type';

/** The source of a price, and the date on which the price was valid. */
export interface PriceOrigin {
  readonly source: string;
  /** `YYYY-MM-DD`. */
  readonly date: string;
}

export interface VolumeSpeed {
  readonly iops: number;
  /** The bandwidth in MiB/s. */
  readonly mibps: number;
}

/** The kind of volume on which the data lies. Its speed is a base, a part for each GiB, and a part that is paid for. */
export interface CloudVolume {
  readonly name: string;
  readonly base: VolumeSpeed;
  readonly perGib?: VolumeSpeed;
  /** The monthly price of each further IOPS and MiB/s, and the highest speed with a price. Undefined if none is sold. */
  readonly paid?: { readonly price: VolumeSpeed; readonly upTo: VolumeSpeed };
  /** The families that need another kind of volume. Their bill says that it is priced as this one. */
  readonly notFor?: readonly string[];
}

export interface RegionPrices {
  /** The hourly price of a core and of a GiB of memory, by family. A family without an entry has no price. */
  readonly families: Readonly<Record<string, { readonly core: number; readonly gib?: number }>>;
  /** The monthly prices of a GiB. */
  readonly volumePerGib: number;
  readonly s3PerGib: number;
}

export interface Cloud {
  readonly name: CloudName;
  /** The names in messages: of the cloud, of its Kubernetes service and of its volumes. */
  readonly titles: { readonly cloud: string; readonly kubernetes: string; readonly volumes: string };
  readonly origins: Readonly<Record<'instances' | 'volumes' | 's3' | 'traffic', PriceOrigin>>;
  /** The region that the cloud's name alone stands for. */
  readonly defaultRegion: string;
  readonly regions: readonly string[];
  readonly pricesIn: (region: string) => RegionPrices;
  /** True if the prices include a discount for machines that run the whole month. */
  readonly hasMonthDiscount: boolean;
  /** The families among which a machine of no stated type is found. Each has a price in every region. */
  readonly usualFamilies: readonly string[];
  /** The types whose local disks `design` offers to TiKV, with their IOPS for blocks of 4 KiB. */
  readonly localDisks: Readonly<Record<string, { readonly reads: number; readonly writes: number }>>;
  /** True if `design` writes a machine as its `type`, and not as its cores and memory. */
  readonly writesTypes: boolean;
  readonly volume: CloudVolume;
  /** The price of sending a GiB between two zones, for the sender and the receiver together. */
  readonly trafficPerGib: number;
  /** True if that price also holds between regions. Otherwise such traffic has no price. */
  readonly pricesRegionTraffic: boolean;
}

/** The prices of one cloud in one region. */
export interface PriceList extends RegionPrices {
  /** The name in a plan file. */
  readonly name: string;
  readonly cloud: Cloud;
  readonly region: string;
}

/** Returns the shortest name of a region's list. */
export function priceListName({ name, defaultRegion }: Cloud, region: string): string {
  return region === defaultRegion ? name : `${name}/${region}`;
}

/** Returns the hourly price of a type without volumes, or undefined if the list has none. */
export function hourlyPriceOf({ cloud, families }: PriceList, type: MachineType): number | undefined {
  const rates = type.cloud === cloud.name ? families[type.family] : undefined;
  if (rates === undefined) return undefined;
  return Number((type.cores * rates.core + (type.memoryBytes / gib) * (rates.gib ?? 0)).toFixed(9));
}

/** Returns the prices of services in the notation of a plan's `prices`. */
export function servicePricesOf({ cloud, s3PerGib }: PriceList) {
  return { traffic: `${cloud.trafficPerGib} USD/GiB`, s3: `${s3PerGib} USD/GiB/month` };
}
