/**
 * Lists the assumptions behind the conditions of a verdict. An assumption replaces a fact that no file gives. Its
 * `sources` are the plan keys or commands that would give the fact. Only some are `shown` with the verdict.
 */

import { type Role, roleName } from '../../base/facts/roles';
import { type MessageArguments, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { find } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { podsWithAssumedZone } from '../../input/formats/operator/domains';
import { rolesWithUnknownCpu } from '../../model/capacity/load-assumptions';
import type { Description } from '../../model/description/describe';
import { type Fact, factSources } from '../../model/description/facts';
import { guessedMachines, isOnUnknownNode } from '../../model/description/nodes';
import { mustPodsBeApart } from '../../model/description/pods-apart';
import type { Service } from '../../model/results/service';
import type { Topic } from '../../model/results/statements/remark';
import { type Assumption, shownAssumption } from '../../model/results/verdict';
import { scopeName } from '../../model/sizing/components';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import { knowsTiflashCpu } from '../../model/sizing/tiflash/queries';

const messages = {
  noTidb: [tr('The files list no TiDB server, so one is assumed to stay up.')],
  ownNodes: [tr('Each Pod is assumed to have a Node of its own.'), tr('Check with `{source}`.')],
  guessedNodes: [tr('The Node on which each Pod runs is guessed.'), tr('Check with `{source}`.')],
  bySubnet: [
    tr('The zones of some machines are guessed from their subnets.'),
    tr('To confirm them, set `hosts` in the plan file.'),
  ],
  threeZones: [
    tr('The Kubernetes Nodes are assumed to be in three zones, here called zone-a, zone-b and zone-c.'),
    tr('To name them, set `sites` in the plan file.'),
  ],
  anySite: [
    tr('No file gives the site of {roles}, so any site is assumed possible.'),
    tr('To state it, set `{source}` in the plan file.'),
  ],
  leaving: [tr('The stores with `offline: true` are assumed to be leaving.'), tr('Check with `{source}`.')],
  roundRobinZones: [
    tr('The Pods are assumed to be spread over the zones round-robin.'),
    tr('Check with `{source}`.'),
  ],
  equalDisks: [
    tr('All TiKV disks are assumed to have the same size.'),
    tr('To give their size, set `hardware.tikv.disk` in the plan file.'),
  ],
  room: [
    tr('The TiKV disks are assumed to have room for the data.'),
    tr('To check that, set `hardware.tikv.disk` in the plan file.'),
  ],
  load: [
    tr('The remaining {scopes} are assumed to carry the load.'),
    tr('To check that, set {keys} in the plan file.'),
  ],
};

/** The command that shows the states of Pods and their Nodes. */
const podsSource = 'kubectl get pods -o wide';

/** The sentences for facts of `unknown` standing. Each states the default that is assumed. */
const defaults: Partial<Record<Fact, Template[]>> = {
  replicas: [tr('PD is assumed to keep 3 replicas.'), tr('Check with `{source}`.')],
  policies: [
    tr('The tables’ placement policies are assumed to keep the default rules.'),
    tr('Check with `{source}`.'),
  ],
  storeStates: [tr('All stores are assumed to be up.'), tr('Check with `{source}`.')],
  memberStates: [tr('All PD members are assumed to be up.'), tr('Check with `{source}`.')],
  storeLabels: [
    tr('The stores’ labels are unknown, so it is assumed that no two machines fail together.'),
    tr('Check with `{source}`.'),
  ],
};

/** Returns an assumption that the verdict shows. Its sentences may name the first source. */
function shown(
  topic: Topic,
  sentences: Template[],
  sources: readonly string[],
  args?: MessageArguments,
): Assumption {
  return { sources, shown: shownAssumption(topic, sentences, { source: sources[0] ?? '', ...args }) };
}

/**
 * Returns an assumption for each fact that is neither measured nor stated. Only an unknown fact, or a store that is
 * assumed to be leaving, is shown.
 */
export function assumedFacts({ standings, assumedLeaving }: Description, ...facts: Fact[]): Assumption[] {
  return facts.flatMap((fact) => {
    const [sources, template] = [[factSources[fact]], defaults[fact]];
    if (fact === 'storeStates' && assumedLeaving.length > 0)
      return shown('states:leaving', messages.leaving, sources);
    if (standings[fact] === 'measured' || standings[fact] === 'stated') return [];
    return standings[fact] === 'assumed' || template === undefined
      ? { sources }
      : shown(`quorums:${fact}`, template, sources);
  });
}

const unnamedZonesAssumption = shown('zones:unnamed', messages.threeZones, ['sites']);

/** Returns the assumptions about where the copies are and which of them are available. */
export function quorumAssumptions(described: Description): Assumption[] {
  return [
    ...(described.hasUnnamedZones ? [unnamedZonesAssumption] : []),
    ...assumedFacts(
      described,
      'replicas',
      'policies',
      'storeStates',
      'storeLabels',
      'locationLabels',
      'rules',
    ),
    ...ownNodeAssumptions(described, 'tikv'),
  ];
}

export function pdAssumptions(described: Description): Assumption[] {
  return [...assumedFacts(described, 'memberStates'), ...ownNodeAssumptions(described, 'pd')];
}

/**
 * Returns the assumptions about TiDB. If a cluster needs TiDB but its files list no TiDB server, it is assumed to
 * have a server that stays up.
 */
export function tidbAssumptions(described: Description): Assumption[] {
  if (described.demand.subject.isTikvAlone) return [];
  const isListed = described.nodes.some(({ role }) => role === 'tidb');
  const source = described.isKubernetes ? podsSource : factSources.serverStates;
  const stateAssumptions = isListed
    ? assumedFacts(described, 'serverStates')
    : [shown('tidb:unlisted', messages.noTidb, [source])];
  return [
    ...stateAssumptions.map((assumption) => ({ ...assumption, sources: [source] })),
    ...ownNodeAssumptions(described, 'tidb'),
  ];
}

/**
 * Returns the assumption that each Pod of a role has its own Node. Empty if the files name the Nodes, or if the Pods'
 * scheduling rules keep them apart.
 */
function ownNodeAssumptions(described: Description, role: Role): Assumption[] {
  const mayShare = () =>
    described.nodes.some((node) => node.role === role && isOnUnknownNode(node)) &&
    !mustPodsBeApart(described, role);
  const template = described.crowdings?.length ? messages.guessedNodes : mayShare() && messages.ownNodes;
  return template ? [shown('pods:nodes', template, [podsSource])] : [];
}

/**
 * Returns the sets of Pods that shrink while their zones are guessed. A scale-in removes the highest ordinals, wherever
 * they run, and a spread constraint does not restore the balance. A group of TiDB Operator v2 with `schedulePolicies` is
 * exempt, because it removes Pods by zone.
 */
export function setsShrinkingByGuess({ demand }: Description, removed: readonly Instance[]): PodSet[] {
  const { cluster } = demand.subject;
  const guessed = podsWithAssumedZone(cluster);
  return (cluster.kubernetes?.podSets ?? []).filter(
    ({ instances, spec }) =>
      !find(spec, 'schedulePolicies') &&
      [removed, guessed].every((pods) => pods.some(({ id }) => instances.includes(id))),
  );
}

/** Returns the assumption that the Pods go to the zones round-robin, if a scale-in depends on it. */
export function scaleInAssumptions(today: Description, removed: readonly Instance[]): Assumption[] {
  return setsShrinkingByGuess(today, removed).length > 0
    ? [shown('pods:zones', messages.roundRobinZones, ['hosts'], { source: podsSource })]
    : [];
}

/** Returns the assumption about the sites of the nodes of these roles, for which no file gives one. */
export function siteAssumption(described: Description, roles: readonly Role[]): Assumption {
  const { facts, sites } = described.network;
  const unplaced = roles.filter((role) =>
    facts.nodes.some((node) => node.role === role && sites.of(node).length > 1),
  );
  const guessed = described.hasUnnamedZones ? unnamedZonesAssumption : locationAssumption(described);
  if (unplaced.length === 0) return guessed;
  return shown('zones:sites', messages.anySite, guessed.sources, { roles: listOf(unplaced.map(roleName)) });
}

/** Returns the assumption about the locations of nodes, with the plan key that would state them. */
export function locationAssumption({ isKubernetes, nodes }: Description): Assumption {
  const sources = [isKubernetes ? 'sites' : 'hosts'];
  return guessedMachines(nodes).length > 0 ? shown('zones:subnets', messages.bySubnet, sources) : { sources };
}

/**
 * Returns the assumption that the surviving nodes can carry the load, for the roles whose CPU use is unknown.
 * `services` has, for each loss, the fraction of the TiDB and TiFlash nodes that survive.
 */
export function loadAssumption(described: Description, services: readonly Service[]): Assumption[] {
  const roles = rolesWithUnknownCpu(described).filter((role) => {
    if (role !== 'tidb' && role !== 'tiflash') return true;
    // Leave the role out if it is lost only as a whole, because then no survivor takes over load.
    const sharesAfterLosses = services.map((service) => service[role] ?? 1).filter((share) => share < 1);
    return sharesAfterLosses.length === 0 || sharesAfterLosses.some((share) => share > 0);
  });
  if (roles.length === 0) return [];
  const scopes = listOf(roles.map(scopeName));
  const { workload, plan } = described.demand.subject;
  // A role whose load is stated lacks only its cores.
  const missing = roles.map((role) => {
    if (role === 'tiflash') return knowsTiflashCpu(plan) ? 'hardware.tiflash.cpu' : 'workload.analytics';
    return workload.knowsQueries ? `hardware.${role}.cpu` : 'workload.qps';
  });
  const keys = workload.knowsQueries ? missing : missing.slice(0, 1);
  const sources = [...keys, ...roles.map((role) => `observed.${role}Cpu`)];
  const args = { scopes, keys: listOf(keys.map((key) => `\`${key}\``)) };
  return [shown('load:assumed', messages.load, sources, args)];
}

/** Returns the assumption that rebuilt copies fit, if the amount of data or the size of the disks is unknown. */
export function roomAssumptions({ data, stores, demand }: Description): Assumption[] {
  const hasFill = statedFillOf(demand.subject) !== undefined;
  const lacksDisk = stores.some(({ node, store }) => node.role === 'tikv' && store.capacityBytes === 0);
  const sources = [
    ...(data.isAssumed && !hasFill ? ['workload.data'] : []),
    ...(lacksDisk ? ['hardware.tikv.disk'] : []),
  ];
  if ((data.isAssumed && !hasFill) || !lacksDisk) return sources.length === 0 ? [] : [{ sources }];
  // An assumed amount of data is chosen to fit, but a known amount may not.
  return [shown('disks', hasFill ? messages.equalDisks : messages.room, sources)];
}
