/** Chooses the sites of a layout among the cluster's zones, and names those that it lacks. */

import { groupBy } from '../../../base/collections/maps';
import type { StoreLabel } from '../../../engines/placement/model/store';
import type { SiteLevels } from '../../../input/cluster/distance-labels';
import { domainOf, type Node } from '../../../model/description/nodes';
import type { Proposal } from '../../../workspace/proposal/proposal';
import { descriptionOf } from '../../../workspace/proposal/proposal';
import { exampleRegions, type NamedLayout } from '../../new/named-layouts';
import { leaderPlacesOf } from '../leader-rules';
import { type EditLocation, locationOf, newDomainName, nodesIn, storesOf } from '../locations';

export interface LayoutSite {
  readonly place: EditLocation;
  /** The site's share of the copies and of PD, as in the table of layouts. */
  readonly share: number;
  readonly isFar: boolean;
  /** True if the site keeps all its TiKV and TiDB, because the user has named it. */
  readonly isNamed: boolean;
}

interface Zone {
  readonly place: EditLocation;
  readonly name: string;
  readonly region: string | undefined;
  readonly storeCount: number;
  /** 2 for the zone of the leaders, 1 for that of the application, -1 for a far one, and otherwise 0. */
  readonly preference: number;
}

const isSame = (a: string | undefined, b: string | undefined) => a?.toLowerCase() === b?.toLowerCase();

/** Returns the zones in which some machine is known to be. Those that a layout should keep come first. */
export function zonesOf(proposal: Proposal, { region = '', zone = '' }: SiteLevels): Zone[] {
  const { leader, far } = leaderPlacesOf(proposal);
  const located = descriptionOf(proposal).nodes.filter((node) => domainOf(node, zone) !== undefined);
  const stores = storesOf({ nodes: located });
  const withStores = new Set(stores.map((store) => domainOf(store, zone)?.toLowerCase()));
  const others = located.filter((node) => !withStores.has(domainOf(node, zone)?.toLowerCase()));
  const placeOf = (node: Node) => locationOf(node, [region, zone]);
  const groups = groupBy([...stores, ...others], (node) => JSON.stringify(placeOf(node)).toLowerCase());
  const zones = [...groups.values()].map((nodes): Zone => {
    const place = placeOf(nodes[0]);
    const name = place[zone] ?? '';
    const has = (label?: StoreLabel) => label && nodesIn({ nodes }, { [label.key]: label.value }).length > 0;
    const hasApplication = Object.values(place).some((value) =>
      isSame(value, proposal.plan?.workload.zone?.value),
    );
    const preference = has(leader) ? 2 : has(far) ? -1 : Number(hasApplication);
    return { place, name, region: place[region], storeCount: storesOf({ nodes }).length, preference };
  });
  // Of equal zones, fra1 and fra2 are more likely to be neighbours than ams1 and fra1.
  const namesakes = ({ name }: Zone) =>
    zones.filter((other) => isSame(other.name.slice(0, -1), name.slice(0, -1))).length;
  return zones.toSorted(
    (a, b) => b.preference - a.preference || b.storeCount - a.storeCount || namesakes(b) - namesakes(a),
  );
}

/** Returns the sites of a layout, in the order of its table. `far` names a zone or a region, which need not exist. */
export function sitesOf(
  proposal: Proposal,
  layout: NamedLayout,
  levels: SiteLevels,
  far: string | undefined,
): LayoutSite[] {
  const { region: regionKey, zone: zoneKey = '' } = levels;
  const zones = zonesOf(proposal, levels);
  const freeRegions = exampleRegions.filter((name) => zones.every(({ region }) => !isSame(region, name)));
  const placeOf = (region: string | undefined, zone?: string): EditLocation => ({
    ...(regionKey && region && { [regionKey]: region }),
    ...(zone && { [zoneKey]: zone }),
  });
  const inFarRegion = far === undefined ? undefined : zones.find(({ region }) => isSame(region, far));
  const farZone = inFarRegion ?? zones.findLast(({ name }) => isSame(name, far));
  const isInFarCity = (zone: Zone) => farZone !== undefined && isSame(zone.region, farZone.region);
  const regions = regionsInOrder(zones.filter((zone) => !isInFarCity(zone)));
  const takenNames = far === undefined ? [] : [far];
  const newZoneName = () => {
    const name = newDomainName(descriptionOf(proposal), zoneKey, takenNames);
    takenNames.push(name);
    return name;
  };
  return layout.regions.flatMap((shares, index) => {
    const isFar = layout.hasFarCity && index === layout.regions.length - 1;
    const isNamed = isFar && far !== undefined;
    const present = isNamed ? farZone && [farZone] : regions[index];
    const region = present?.[0]?.region ?? (layout.regions.length > 1 ? freeRegions.shift() : undefined);
    // A region keeps all its zones if the user names it, or if the layout needs no new region.
    const isWhole = isNamed
      ? inFarRegion !== undefined
      : layout.level === 'region' && regions.length >= layout.regions.length;
    return shares.map((share, at) => {
      const zone = isWhole ? undefined : (present?.[at]?.name ?? (isNamed ? far : newZoneName()));
      return { place: placeOf(region, zone), share, isFar, isNamed };
    });
  });
}

/** Groups the zones by region. The main region has the leaders, or else the most zones with stores. */
function regionsInOrder(zones: readonly Zone[]): Zone[][] {
  const weightOf = (inside: readonly Zone[]) =>
    inside[0]?.preference === 2 ? zones.length + 1 : inside.filter(({ storeCount }) => storeCount > 0).length;
  return [...groupBy(zones, ({ region }) => region?.toLowerCase()).values()].sort(
    (a, b) => weightOf(b) - weightOf(a),
  );
}
