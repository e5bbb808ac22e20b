/**
 * Defines the layouts that `new`, `design` and the edit `layout` write. Sources: TiDB documentation,
 * three-data-centers-in-two-cities-deployment, geo-distributed-deployment-topology and dr-multi-replica.
 */

import { sum } from '../../base/collections/sum';
import { type Template, tr } from '../../base/messages/message';

export const layoutNames = ['three-zones', 'three-regions', 'two-cities'] as const;
export type LayoutName = (typeof layoutNames)[number];

export interface NamedLayout {
  readonly title: Template;
  /** The level of the sites. The cluster survives the loss of any one site. */
  readonly level: 'zone' | 'region';
  /** The regions, the main one first. Each lists the share of the copies and of PD for each of its sites. */
  readonly regions: readonly (readonly number[])[];
  /** True if the last region is far. It has exactly one copy, which votes but does not lead. */
  readonly hasFarCity: boolean;
  /** The settings of all TiKV stores. */
  readonly tikvSettings: Readonly<Record<string, string>>;
}

const compressed = { 'server.grpc-compression-type': 'gzip' };

export const namedLayouts: Readonly<Record<LayoutName, NamedLayout>> = {
  'three-zones': {
    title: tr('Three zones'),
    level: 'zone',
    regions: [[1, 1, 1]],
    hasFarCity: false,
    tikvSettings: {},
  },
  'three-regions': {
    title: tr('Three regions'),
    level: 'region',
    regions: [[1], [1], [1]],
    hasFarCity: false,
    tikvSettings: compressed,
  },
  'two-cities': {
    title: tr('Two cities'),
    level: 'zone',
    regions: [[2, 2], [1]],
    hasFarCity: true,
    tikvSettings: compressed,
  },
};

/** The settings of the stores in a far city. They wait longer before they campaign, so near stores win elections. */
export const farStoreSettings = {
  'raftstore.raft-min-election-timeout-ticks': 50,
  'raftstore.raft-max-election-timeout-ticks': 60,
} as const;

/** Example names for the regions of a cluster that has none. */
export const exampleRegions = ['east', 'west', 'north'] as const;

/** Returns the number of copies in a layout. Equal sites keep a higher number that the cluster has today. */
export function copiesIn({ regions, hasFarCity }: NamedLayout, todaysCopies: number): number {
  return Math.max(sum(regions.flat()), hasFarCity ? 0 : todaysCopies);
}

/**
 * Returns true if `isolation-level` should be the level of the sites. Otherwise PD rebuilds the copies of a lost site
 * in the others, which need room for them.
 */
export function isolatesSites(siteCount: number, copies: number): boolean {
  return siteCount >= copies;
}
