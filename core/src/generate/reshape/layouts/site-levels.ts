/** Finds the location labels that a layout uses as regions and as zones, and adds those that are missing. */

import { message, tr } from '../../../base/messages/message';
import { type SiteLevels, siteLevelsAmong } from '../../../input/cluster/distance-labels';
import { levelNamed } from '../../../input/cluster/level-names';
import type { Description } from '../../../model/description/describe';
import { domainOf, type Node } from '../../../model/description/nodes';
import { descriptionOf } from '../../../workspace/proposal/proposal';
import { exampleRegions, type NamedLayout } from '../../new/named-layouts';
import { withCaveat } from '../caveats';
import { addingLevel, labelling } from '../levels';
import { machinesOf, placeLevelsOf, storesOf } from '../locations';
import { changed, type EditStep, inTurn, withNotes } from '../steps';

const messages = {
  oneZone: tr(
    'No file gives zones, so today’s machines are taken to be in one zone, named {name}. If they are in three zones already, put the edit `{edit}` first.',
  ),
  zoneByRegion: tr('No file gives zones, so each region is taken to have one.'),
  oneRegion: tr('No file gives regions, so today’s zones are taken to be in one, which is named {name}.'),
  ownRegion: tr(
    'The labels put all zones into one region. {zone} is far, so its region is now named {name}.',
  ),
  twoRegions: tr(
    'No file gives regions, so the near city is named {near}, and the city of {zone} is named {far}.',
  ),
};

/** Returns the number of values that TiKV's stores have on a level. */
export function valueCount(described: Description, level: string): number {
  return new Set(storesOf(described).flatMap((store) => domainOf(store, level)?.toLowerCase() ?? [])).size;
}

/** Returns the levels on which a layout makes its cities and its zones. */
export function siteLevelsOf(described: Description, { regions }: NamedLayout): SiteLevels {
  return siteLevelsAmong(placeLevelsOf(described), (level) => valueCount(described, level), regions.length);
}

/** Returns the key under which labels or the plan give the stores a level, whether or not PD knows of it. */
function statedKey(described: Description, level: keyof SiteLevels): string {
  return (
    levelNamed(
      storesOf(described).flatMap(({ domains }) => [...domains.keys()]),
      level,
    ) ?? level
  );
}

/** Returns true if no file gives any store a zone or a region, so that a layout must ask where the machines are. */
export function storesHaveNoSite(described: Description): boolean {
  const levels = ['zone', 'region'] as const;
  return (
    !described.isKubernetes &&
    levels.every((level) => valueCount(described, statedKey(described, level)) === 0)
  );
}

function valueOn(machine: readonly Node[], level: string): string | undefined {
  return machine.flatMap((node) => domainOf(node, level) ?? [])[0];
}

/** Works like `addingLevel`, also for a level that PD has already. */
function givingValues(level: string, valueFor: (machine: readonly Node[]) => string | undefined): EditStep {
  return (proposal) => {
    const { levels, nodes } = descriptionOf(proposal);
    if (!levels.includes(level)) return addingLevel(level, valueFor)(proposal);
    const values = new Map(machinesOf(nodes).map((machine) => [machine[0].machineName, valueFor(machine)]));
    return labelling(level, (address) => values.get(address))(proposal);
  };
}

/** Returns the step that gives the cluster the levels of a layout. `far` is the name of the far site. */
export function withSiteLevels(layout: NamedLayout, far: string | undefined): EditStep {
  const withLevel =
    (
      level: keyof SiteLevels,
      assuming: (key: string, levels: SiteLevels, far?: string) => EditStep,
    ): EditStep =>
    (proposal) => {
      const described = descriptionOf(proposal);
      const levels = siteLevelsOf(described, layout);
      const key = levels[level] ?? statedKey(described, level);
      if (valueCount(described, key) === 0) return assuming(key, levels, far?.toLowerCase())(proposal);
      return levels[level] === undefined
        ? addingLevel(key, (machine) => valueOn(machine, key))(proposal)
        : changed(proposal, {});
    };
  return inTurn(
    withLevel('zone', assumingZones),
    ...(layout.regions.length > 1
      ? [withLevel('region', assumingRegions), separatingFarZone(layout, far)]
      : []),
  );
}

/** Returns the step that puts all machines into one zone. A zone cannot span regions, so each region gets its own. */
function assumingZones(key: string, levels: SiteLevels, far?: string): EditStep {
  return (proposal) => {
    const described = descriptionOf(proposal);
    const name = far === 'z1' ? 'z2' : 'z1';
    const regionKey = levels.region ?? statedKey(described, 'region');
    const hasRegions = valueCount(described, regionKey) > 1;
    const caveat = message(hasRegions ? messages.zoneByRegion : messages.oneZone, {
      name,
      edit: `place all ${key}=z1,z2,z3`,
    });
    return givingValues(key, (machine) => {
      const region = valueOn(machine, regionKey);
      return valueOn(machine, key) ?? (hasRegions ? region && `${region}-${name}` : name);
    })(withCaveat(proposal, caveat));
  };
}

/** Returns the step that puts all zones but the far one into one region. A machine of an unknown zone gets none. */
function assumingRegions(key: string, { zone: zoneKey = '' }: SiteLevels, far?: string): EditStep {
  return (proposal) => {
    const [nearName = '', farName = ''] = exampleRegions.filter((name) => name !== far);
    const isFar = (zone: string | undefined) => far !== undefined && zone?.toLowerCase() === far;
    const farZone = descriptionOf(proposal)
      .nodes.map((node) => domainOf(node, zoneKey))
      .find(isFar);
    const note = farZone
      ? message(messages.twoRegions, { near: nearName, far: farName, zone: farZone })
      : message(messages.oneRegion, { name: nearName });
    return givingValues(key, (machine) => {
      const zone = valueOn(machine, zoneKey);
      return zone && (isFar(zone) ? farName : nearName);
    })(withNotes(proposal, note));
  };
}

/** Returns the step that gives the far zone a region of its own, if the labels put all zones into one. */
function separatingFarZone(layout: NamedLayout, far: string | undefined): EditStep {
  return (proposal) => {
    const described = descriptionOf(proposal);
    const { region = '', zone = '' } = siteLevelsOf(described, layout);
    const isFar = (machine: readonly Node[]) =>
      far !== undefined && valueOn(machine, zone)?.toLowerCase() === far.toLowerCase();
    const farRegion = valueOn(machinesOf(described.nodes).filter(isFar).flat(), region)?.toLowerCase();
    const near = storesOf(described).filter((store) => !isFar([store]));
    if (
      !far ||
      !farRegion ||
      valueCount(described, region) > 1 ||
      valueOn(near, region)?.toLowerCase() !== farRegion
    )
      return changed(proposal, {});
    const name = exampleRegions.slice(1).find((one) => one !== farRegion) ?? '';
    return givingValues(region, (machine) => (isFar(machine) ? name : undefined))(
      withNotes(proposal, message(messages.ownRegion, { zone: far, name })),
    );
  };
}
