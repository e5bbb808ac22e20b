/** Collects the caveats of the edits: what they had to assume or leave open, with the edit that settles it. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { isInSeries, spellingPoints } from '../../input/cluster/slips/spelling';
import { strayMachines } from '../../input/cluster/subnets';
import { type Description, describeCluster } from '../../model/description/describe';
import { domainOf, type Node } from '../../model/description/nodes';
import { nodesAt, type Site } from '../../model/network/sites';
import { levelWord, partName } from '../../model/results/names';
import { componentNames } from '../../model/sizing/components';
import { editNote, type Note } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { writtenAt } from '../plan/field';
import { leaderPlacesOf } from './leader-rules';
import { locationOf, machinesOf, storesOf, zoneLevelOf } from './locations';

const strayAddresses = tr('Some new machines have an address from the subnet of another site.');

const messages = {
  newSite: tr(
    'The proposal uses {level:term} {name}. Today’s files do not name it, so it is assumed to be a new site.',
  ),
  newSites: tr(
    'The proposal uses {names}. Today’s files do not name them, so they are assumed to be new sites.',
  ),
  misspeltSite: tr(
    'The proposal creates {level:term} {name}, and counts it as a new site. Did you mean {near}?',
  ),
  // The saved page takes the short form, which has no addresses.
  unplaced: {
    ...tr(
      'The proposal does not move these machines, because their location is unknown: {addresses}.<cli> To say where they are, run this command again with one more --edit, such as `{edit}`. It must come before the layout.</cli>',
    ),
    short: tr('The location of some machines is unknown, so they stay.'),
  },
  stray: tr('{address} goes to {stated}, but the stores of its subnet are in {bySubnet}.'),
  oneStray: {
    ...tr('{doubt} Check that address before you deploy.'),
    short: strayAddresses,
  },
  strays: {
    ...tr(
      '{doubt} These addresses are from another site’s subnet too: {addresses}. Check their order before you deploy.',
    ),
    short: strayAddresses,
  },
  mainCity: tr(
    'No layout of two cities survives the loss of the main city. To accept that, add the edit `{edit}`.',
  ),
  oneZone: tr('All {name} stay in {zone}. The edit `{edit}` puts one into another zone.'),
  pdMajority: tr(
    '{zone} has no PD, so the loss of {crowded} still stops the cluster. The edit `{edit}` spreads PD too.',
  ),
};

/** Returns the proposal with one more caveat. */
export function withCaveat(proposal: Proposal, caveat: Message): Proposal {
  return { ...proposal, caveats: [...(proposal.caveats ?? []), caveat] };
}

/** Returns the caveats that hold after all edits of a proposal. */
export function caveatsOf(proposal: Proposal): Note[] {
  return [
    ...newSites(proposal),
    ...addressesOfOtherSites(proposal),
    ...(proposal.caveats ?? []),
    ...unplacedMachines(proposal),
    ...leftInOneZone(proposal),
    ...zoneWithoutPd(proposal),
    ...judgedByCity(proposal),
  ];
}

/** Names the sites that the edits have created, whichever edit did so. */
function newSites(proposal: Proposal): Note[] {
  const created = createdSites(descriptionOf(proposal.today), descriptionOf(proposal));
  const meant = created.filter(({ near }) => near === '');
  const [first, second] = meant;
  const names = abbreviatedList(
    meant.map(({ level, name }) => partName(`${level}=${name}`, { withLevel: true })),
  );
  return [
    ...created
      .filter(({ near }) => near !== '')
      .map((args) => editNote('problem', messages.misspeltSite, args)),
    ...(first ? [second ? message(messages.newSites, { names }) : message(messages.newSite, first)] : []),
  ];
}

/** Returns the level and the name of each site that only `after` has. `near` is the name that was probably meant, or empty. */
function createdSites(before: Description, after: Description) {
  if (after.hasUnnamedZones) return [];
  const { sites } = after.network;
  const oldSites = before.network.sites.all.filter(({ path }) => path.size > 0);
  const valueOn = (site: Site, level: string) => site.path.get(level)?.toLowerCase();
  const isSame = (old: Site, site: Site) =>
    [...old.path.keys()].every((level) => valueOn(old, level) === valueOn(site, level));
  // A site is only renamed if it has nodes whose site is gone, or whose files named no site at all.
  const staying = oldSites.filter((old) => sites.all.some((site) => isSame(old, site)));
  const isRenamed = (node: Node) => !before.network.sites.of(node).some((old) => staying.includes(old));
  const renamedIds = new Set(before.nodes.filter(isRenamed).map(({ id }) => id));
  return sites.all.flatMap((site) => {
    if (staying.some((old) => isSame(old, site))) return [];
    const hasOldNodes = nodesAt(after.nodes, sites, site).some(({ id }) => renamedIds.has(id));
    const labels = [...site.path].map(([level, name]) => {
      const known = (hasOldNodes ? staying : oldSites).flatMap((old) => valueOn(old, level) ?? []);
      return { level: levelWord(level), name, near: meantName(name.toLowerCase(), known) ?? '' };
    });
    const own = labels.find(({ name }) => name === site.name) ?? labels.at(-1);
    return labels.find(({ near }) => near !== '') ?? (own && !hasOldNodes ? { ...own, name: site.name } : []);
  });
}

/** Returns the known name of which `name` looks like a misspelling. The next name of a series is none. */
function meantName(name: string, known: readonly string[]): string | undefined {
  return known.includes(name) || isInSeries(name, (one) => known.includes(one))
    ? undefined
    : known.find((one) => spellingPoints(name, one) > 0);
}

/** Returns the edits that settle a caveat if they follow the present ones. */
export function settlingEdits(proposal: Proposal): string[] {
  return [...leftInOneZone(proposal), ...zoneWithoutPd(proposal), ...judgedByCity(proposal)].map(({ args }) =>
    String(args?.edit),
  );
}

/** Returns a sentence for each new machine whose address is from another site's subnet, by that address. */
export function addressDoubts({ cluster, today }: Proposal): Map<string, Message> {
  return new Map(
    strayMachines(cluster, today.cluster).map((one) => [one.address, message(messages.stray, { ...one })]),
  );
}

function addressesOfOtherSites(proposal: Proposal): Message[] {
  const [first, ...others] = addressDoubts(proposal);
  if (first === undefined) return [];
  const addresses = abbreviatedList(others.map(([address]) => address));
  return [
    editNote('step', others.length === 0 ? messages.oneStray : messages.strays, {
      doubt: first[1],
      addresses,
    }),
  ];
}

function valuesOn(nodes: readonly Node[], level: string): string[] {
  return [...new Set(nodes.flatMap((node) => domainOf(node, level) ?? []))];
}

/** Returns the zones of today's stores, by their names today and after the edits. */
function oldZonesOf(proposal: Proposal, level: string): string[] {
  const stores = storesOf(describeCluster(proposal.today.cluster, proposal.today.plan));
  const ids = new Set(stores.map(({ id }) => id));
  return valuesOn([...stores, ...storesOf(descriptionOf(proposal)).filter(({ id }) => ids.has(id))], level);
}

/** Asks for the places of the machines that a layout has counted without knowing where they are. */
function unplacedMachines(proposal: Proposal): Message[] {
  const level = proposal.siteLevel;
  if (level === undefined) return [];
  const { cluster, plan } = proposal.today;
  const unplaced = machinesOf(descriptionOf(proposal).nodes)
    .filter((nodes) => valuesOn(nodes, level).length === 0)
    .flat();
  const asked = ['tikv', 'pd', 'tidb', 'tiflash'].flatMap((role) =>
    unplaced.filter((node) => node.role === role),
  );
  const [first] = asked;
  if (first === undefined) return [];
  const todaysNodes = describeCluster(cluster, plan).nodes;
  const peers = asked.filter(({ role }) => role === first.role);
  const isWholeRole = peers.length === todaysNodes.filter(({ role }) => role === first.role).length;
  const named = isWholeRole ? peers : [first];
  const zones = oldZonesOf(proposal, level);
  const values = named.map((node, index) => locationOf(node, [level])[level] ?? zones[index % zones.length]);
  const edit = `place ${isWholeRole ? first.role : `machine=${first.machineName}`} ${level}=${values.join(',')}`;
  return [
    message(messages.unplaced, {
      addresses: abbreviatedList([...new Set(asked.map(({ machineName }) => machineName))]),
      edit,
    }),
  ];
}

/** Names the components whose several machines a layout has left in one zone. It spreads only TiKV, PD and TiDB. */
function leftInOneZone(proposal: Proposal): Message[] {
  const level = proposal.siteLevel;
  if (level === undefined) return [];
  const described = descriptionOf(proposal);
  return (['tiflash', 'tiproxy', 'ticdc'] as const).flatMap((role) => {
    const nodes = described.nodes.filter((node) => node.role === role);
    const [zone, ...others] = new Set(nodes.map((node) => domainOf(node, level)));
    const target = valuesOn(storesOf(described), level).find((name) => name !== zone);
    if (!zone || !target || others.length > 0 || machinesOf(nodes).length < 2) return [];
    // A single TiCDC is no failure domain, so its machine is named.
    const domain = role === 'ticdc' ? `machine=${nodes.at(-1)?.machineName}` : `${role}=${nodes.at(-1)?.id}`;
    const edit = `move ${domain} ${level}=${target}`;
    return [editNote('problem', messages.oneZone, { name: componentNames[role], zone, edit })];
  });
}

/** Points to PD if the edits have made a third zone of stores, but one zone still has half of PD's members or more. */
function zoneWithoutPd(proposal: Proposal): Message[] {
  const described = descriptionOf(proposal);
  const level = zoneLevelOf(described);
  if (level === undefined || described.isKubernetes || proposal.siteLevel !== undefined) return [];
  const [zones, oldZones] = [valuesOn(storesOf(described), level), oldZonesOf(proposal, level)];
  const members = described.nodes.filter(({ role }) => role === 'pd');
  const byZone = groupBy(members, (member) => locationOf(member, [level])[level]);
  const zone = zones.find((name) => !oldZones.includes(name) && !byZone.has(name));
  const [crowded, inside = []] = [...byZone].find(([, { length }]) => 2 * length >= members.length) ?? [];
  if (zones.length < 3 || zone === undefined || crowded === undefined) return [];
  const isOneMove = byZone.size > 1 && members.length % 2 === 1 && 2 * (inside.length - 1) < members.length;
  const edit = isOneMove ? `move pd=${inside.at(-1)?.id} ${level}=${zone}` : 'layout three-zones';
  return [editNote('step', messages.pdMajority, { zone, crowded, edit })];
}

/** Returns the edit that asks two cities to survive only a zone, unless the plan has an objective already. */
export function zoneObjectiveEdits({ plan }: Proposal, level: string): string[] {
  return writtenAt(plan, 'objectives.survive') === '' ? [`set objectives.survive=${level}`] : [];
}

/** Without an objective, a cluster is judged on its coarsest level, on which the layout of two cities always fails. */
function judgedByCity(proposal: Proposal): Message[] {
  const level = proposal.siteLevel;
  if (level === undefined || leaderPlacesOf(proposal).far === undefined) return [];
  return zoneObjectiveEdits(proposal, level).map((edit) => editNote('step', messages.mainCity, { edit }));
}
