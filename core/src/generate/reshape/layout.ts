/** The edit `layout NAME [far=Z]`, for a TiUP topology. It keeps the machines that fit the layout's sites. */

import { ordersOf } from '../../answers/size/verdict/accepted-orders';
import { message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { setReplication } from '../../edits/set-replication';
import type { SiteLevels } from '../../input/cluster/distance-labels';
import { keepsRepairRoom, rebuiltLevelOf } from '../../input/formats/plan/plan';
import { repairWayOf } from '../../model/capacity/losses/repair-way';
import { descriptionOf, type Proposal, proposalBetween } from '../../workspace/proposal/proposal';
import {
  copiesIn,
  isolatesSites,
  type LayoutName,
  layoutNames,
  type NamedLayout,
  namedLayouts,
} from '../new/named-layouts';
import { isValidLabelValue, refuseName } from '../plan/zones';
import { orderEdits } from '../what-if/nodes';
import { withCaveat } from './caveats';
import { fillingSites } from './layouts/fill';
import { farByTimeouts, withTikvSettings } from './layouts/settings';
import { siteLevelsOf, withSiteLevels } from './layouts/site-levels';
import { type LayoutSite, sitesOf, zonesOf } from './layouts/sites';
import { contradictsRules, hasOwnRules, leaderPlacesOf, placingLeaders } from './leader-rules';
import { withHostLevel } from './levels';
import { isIn, nodesIn, placeLevelsOf } from './locations';
import { settingReplicas } from './replicas';
import { changed, type EditStep, inTurn } from './steps';

const messages = {
  noFarCity: tr('Only two cities have a far site. Write `layout two-cities far={far}`, or leave out far=.'),
  farLeaders: tr('The leaders are kept in {place}, so it cannot be far. Put the edit `{edit}` first.'),
  lostRegion: tr(
    'Three zones are in one region, so the machines in {regions} are removed. To stay there, choose `{edit}`.',
  ),
  roomInMainCity: tr(
    'Two cities need many TiKV, because each zone of the main city keeps room for all {count} replicas of that city. PD can then rebuild a lost zone there, so that commits stop waiting for the far city.',
  ),
  newFarCity: tr(
    'The layout gives up site {zone} and adds a new site in a far city. If {zone} is already in the far city, use `layout two-cities far={zone}`.',
  ),
};

/** `size` is asked again after its order, because the new nodes may need others. */
const maxOrders = 3;

export interface LayoutEdit {
  readonly kind: 'layout';
  readonly name: LayoutName;
  /** The zone or region that is the far site. */
  readonly far?: string;
}

/** Reads the words after `layout`. Returns undefined if they do not have the edit's form. */
export function parseLayout(words: readonly string[]): Result<LayoutEdit> | undefined {
  const far = /^far=(?:[^=]+=)?(.+)$/i.exec(words.at(-1) ?? '')?.[1];
  const nameText = (far === undefined ? words : words.slice(0, -1)).join('-').toLowerCase();
  const name = layoutNames.find((one) => one === nameText);
  if (name === undefined) return undefined;
  if (far && !isValidLabelValue(far)) return refuseName(far);
  if (far && !namedLayouts[name].hasFarCity) return refused(messages.noFarCity, { far });
  return { ok: true, result: { kind: 'layout', name, ...(far && { far }) } };
}

/** Returns the proposal in a layout, with as many nodes as `size` needs. */
export function layout(proposal: Proposal, edit: LayoutEdit): Result<Proposal> {
  if (hasOwnRules(proposal)) return contradictsRules;
  const named = namedLayouts[edit.name];
  const { region, zone = '' } = siteLevelsOf(descriptionOf(proposal), named);
  const far = edit.far ?? (named.hasFarCity ? farByTimeouts(proposal, region ?? zone) : undefined);
  return inTurn(
    withHostLevel,
    withSiteLevels(named, far),
    rearranging(named, far),
    withTikvSettings(named),
    withOrderedNodes,
  )(proposal);
}

/** Returns the step that chooses and fills the sites, and tells PD where the copies and the leaders go. */
function rearranging(named: NamedLayout, farName: string | undefined): EditStep {
  return (proposal) => {
    const described = descriptionOf(proposal);
    const levels = siteLevelsOf(described, named);
    const sites = sitesOf(proposal, named, levels, farName);
    const { region = '', zone = '' } = levels;
    const farCity = sites.find(({ isFar }) => isFar)?.place[region];
    const { leader } = leaderPlacesOf(proposal);
    if (
      leader &&
      farCity &&
      nodesIn({ nodes: nodesIn(described, { [region]: farCity }) }, { [leader.key]: leader.value }).length > 0
    )
      return refused(messages.farLeaders, {
        place: leader.value,
        edit: `leaders ${zone}=${sites[0]?.place[zone]}`,
      });
    const oldCopies = proposal.cluster.replication.maxReplicas.value;
    const copies = copiesIn(named, oldCopies);
    const siteLevel = levels[named.level] ?? '';
    const machineLevel = described.levels[placeLevelsOf(described).length] ?? '';
    return inTurn(
      fillingSites(sites, oldCopies, copies),
      settingReplicas(copies),
      settingIsolation(isolatesSites(sites.length, copies) ? siteLevel : machineLevel),
      placingLeaders({ leader, far: farCity === undefined ? undefined : { key: region, value: farCity } }),
    )({ ...namingLostSite(proposal, named, sites, levels), siteLevel: zone });
  };
}

/** Adds a caveat if the layout gives up a site that another edit would keep as a distant one. */
function namingLostSite(
  proposal: Proposal,
  named: NamedLayout,
  sites: readonly LayoutSite[],
  levels: SiteLevels,
): Proposal {
  const zones = zonesOf(proposal, levels);
  const mainRegion = sites[0]?.place[levels.region ?? '']?.toLowerCase();
  const regions = [
    ...new Set(zones.flatMap(({ region }) => (region && region.toLowerCase() !== mainRegion ? region : []))),
  ];
  if (named.regions.length === 1 && regions.length > 0) {
    const edit = regions.length === 1 ? `layout two-cities far=${regions[0]}` : 'layout three-regions';
    return withCaveat(proposal, message(messages.lostRegion, { regions: regions.join(', '), edit }));
  }
  const isInvented = sites.some(
    ({ isFar, isNamed, place }) => isFar && !isNamed && !zones.some((zone) => isIn(zone.place, place)),
  );
  const lost = zones.find((zone) => !sites.some(({ place }) => isIn(zone.place, place)));
  return isInvented && lost
    ? withCaveat(proposal, message(messages.newFarCity, { zone: lost.name }))
    : proposal;
}

function settingIsolation(level: string): EditStep {
  return (proposal) => {
    const { cluster } = proposal;
    const isSet = level === cluster.replication.isolationLevel.value;
    return changed(proposal, { edits: isSet ? [] : setReplication(cluster, 'isolation-level', level) });
  };
}

/** Adds the nodes that `size` orders, for the load that today's measurements show. */
export const withOrderedNodes: EditStep = (start) => {
  let proposal = start;
  let addsDisks = false;
  for (let round = 0; round < maxOrders; round++) {
    const running = proposal.today.cluster.running ? proposalBetween(proposal.today, proposal) : proposal;
    const orders = ordersOf(descriptionOf(running)).filter(
      ({ short, costsQuorum, add }) => short && !costsQuorum && add.length > 0,
    );
    const edits = orders.length === 0 ? undefined : orderEdits(proposal, orders);
    const after = edits && changed(proposal, edits);
    if (!after?.ok) break;
    proposal = after.result;
    addsDisks ||= orders.some(({ component, because }) => component === 'tikv' && because === 'disk-space');
  }
  return { ok: true, result: addsDisks ? explainingRoom(proposal) : proposal };
};

/** Says why two cities take so many disks: one rule lets all voters of the main city move into its remaining zone. */
function explainingRoom(proposal: Proposal): Proposal {
  const { subject } = descriptionOf(proposal).demand;
  const { survivalDomains, replicas, plan } = subject;
  const repairsZone =
    survivalDomains.mustSurviveDomain &&
    survivalDomains.domains.level === proposal.siteLevel &&
    keepsRepairRoom(plan) &&
    rebuiltLevelOf(plan, repairWayOf(subject)).unit === 'domain';
  const { far, leader } = leaderPlacesOf(proposal);
  return repairsZone && far && !leader
    ? withCaveat(proposal, message(messages.roomInMainCity, { count: replicas - 1 }))
    : proposal;
}
