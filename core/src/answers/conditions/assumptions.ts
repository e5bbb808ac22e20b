/**
 * Lists the assumptions behind the conditions of a verdict. An assumption replaces a fact that no file gives. Its
 * `sources` are the plan keys or commands that would give the fact. Its `clause` is the text that follows "Assumes
 * that" in a verdict. An assumption without a clause is not shown.
 */

import { type Role, roleName } from '../../base/facts/roles';
import { message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { find } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { podsWithAssumedZone } from '../../input/formats/operator/domains';
import { rolesWithUnknownCpu } from '../../model/capacity/load-assumptions';
import type { Description } from '../../model/description/describe';
import { type Fact, factSources } from '../../model/description/facts';
import { guessedMachines } from '../../model/description/nodes';
import { mustPodsBeApart } from '../../model/description/pods-apart';
import type { Service } from '../../model/results/service';
import type { Assumption } from '../../model/results/verdict';
import { scopeName } from '../../model/sizing/components';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import { threeZones } from './placement';

const messages = {
  withSource: tr('{clause} (`{source}`)'),
  noTidb: tr('a TiDB server stays up, although the files list none'),
  ownNodes: tr('each Pod has a Node of its own'),
  guessedNodes: tr('each Pod runs on the Node that is guessed for it'),
  bySubnet: tr('the zones follow the subnets'),
  anySite: tr('{roles} may be at any site'),
  leaving: tr('the stores with `offline: true` are leaving'),
  roundRobinZones: tr('the Pods are spread over the zones round-robin'),
  equalDisks: tr('all TiKV disks have the same size'),
  room: tr('the TiKV disks have room for the data'),
  load: tr('the remaining {scopes} can carry the load'),
};

/** The command that shows the states of Pods and their Nodes. */
const podsSource = 'kubectl get pods -o wide';

/** The clauses for facts of `unknown` standing. Each clause states the default that is assumed. */
const defaultClauses: Partial<Record<Fact, Template>> = {
  replicas: tr('PD keeps 3 replicas'),
  policies: tr('the tables’ placement policies keep the default rules'),
  storeStates: tr('all stores are up'),
  memberStates: tr('all PD members are up'),
  storeLabels: tr('no two machines fail together'),
};

/**
 * Returns an assumption for each fact that is neither measured nor stated. Only an unknown fact, or a store that is
 * assumed to be leaving, gets a clause.
 */
export function assumedFacts({ standings, assumedLeaving }: Description, ...facts: Fact[]): Assumption[] {
  return facts.flatMap((fact): Assumption[] => {
    const [source, defaultClause] = [factSources[fact], defaultClauses[fact]];
    if (fact === 'storeStates' && assumedLeaving.length > 0)
      return [
        {
          sources: [source],
          clause: message(messages.withSource, { clause: message(messages.leaving), source }),
        },
      ];
    if (standings[fact] === 'measured' || standings[fact] === 'stated') return [];
    if (standings[fact] === 'assumed' || defaultClause === undefined) return [{ sources: [source] }];
    return [
      { sources: [source], clause: message(messages.withSource, { clause: message(defaultClause), source }) },
    ];
  });
}

const unnamedZonesAssumption: Assumption = {
  sources: ['sites'],
  clause: message(messages.withSource, { clause: message(threeZones), source: 'sites' }),
};

/** Returns the assumptions about where the copies are and which of them are available. */
export function quorumAssumptions(cluster: Description): Assumption[] {
  return [
    ...(cluster.hasUnnamedZones ? [unnamedZonesAssumption] : []),
    ...assumedFacts(cluster, 'replicas', 'policies', 'storeStates', 'storeLabels', 'locationLabels', 'rules'),
    ...ownNodeAssumptions(cluster, 'tikv'),
  ];
}

export function pdAssumptions(cluster: Description): Assumption[] {
  return [...assumedFacts(cluster, 'memberStates'), ...ownNodeAssumptions(cluster, 'pd')];
}

/**
 * Returns the assumptions about TiDB. If a cluster needs TiDB but its files list no TiDB server, it is assumed to
 * have a server that stays up.
 */
export function tidbAssumptions(cluster: Description): Assumption[] {
  if (cluster.demand.subject.isTikvAlone) return [];
  const isListed = cluster.nodes.some(({ role }) => role === 'tidb');
  const source = cluster.isKubernetes ? podsSource : factSources.serverStates;
  const stateAssumptions = isListed
    ? assumedFacts(cluster, 'serverStates')
    : [{ sources: [source], clause: message(messages.noTidb) }];
  return [
    ...stateAssumptions.map((assumption) => ({ ...assumption, sources: [source] })),
    ...ownNodeAssumptions(cluster, 'tidb'),
  ];
}

/**
 * Returns the assumption that each Pod of a role has its own Node. Empty if the files name the Nodes, or if the Pods'
 * scheduling rules keep them apart.
 */
function ownNodeAssumptions(cluster: Description, role: Role): Assumption[] {
  // A Pod whose Node is unknown has the placeholder machine `pod ID`.
  const mayShare = () =>
    cluster.nodes.some((node) => node.role === role && node.machine === `pod ${node.id}`) &&
    !mustPodsBeApart(cluster, role);
  const template = cluster.crowdings?.length ? messages.guessedNodes : mayShare() && messages.ownNodes;
  if (!template) return [];
  const clause = message(messages.withSource, { clause: message(template), source: podsSource });
  return [{ sources: [podsSource], clause }];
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
  const clause = message(messages.withSource, {
    clause: message(messages.roundRobinZones),
    source: podsSource,
  });
  return setsShrinkingByGuess(today, removed).length > 0 ? [{ sources: ['hosts'], clause }] : [];
}

/** Returns the assumption about the sites of the nodes of these roles, for which no file gives one. */
export function siteAssumption(cluster: Description, roles: readonly Role[]): Assumption {
  const { facts, sites } = cluster.network;
  const unplaced = roles.filter((role) =>
    facts.nodes.some((node) => node.role === role && sites.of(node).length > 1),
  );
  const guessed = cluster.hasUnnamedZones ? unnamedZonesAssumption : locationAssumption(cluster);
  if (unplaced.length === 0) return guessed;
  const clause = message(messages.anySite, { roles: listOf(unplaced.map(roleName)) });
  return { ...guessed, clause: message(messages.withSource, { clause, source: guessed.sources.join() }) };
}

/** Returns the assumption about the locations of nodes, with the plan key that would state them. */
export function locationAssumption({ isKubernetes, nodes }: Description): Assumption {
  const clause = message(messages.withSource, { clause: message(messages.bySubnet), source: 'hosts' });
  return {
    sources: [isKubernetes ? 'sites' : 'hosts'],
    ...(guessedMachines(nodes).length > 0 && { clause }),
  };
}

/**
 * Returns the assumption that the surviving nodes can carry the load, for the roles whose CPU use is unknown.
 * `services` has, for each loss, the fraction of the TiDB and TiFlash nodes that survive.
 */
export function loadAssumption(cluster: Description, services: readonly Service[]): Assumption[] {
  const roles = rolesWithUnknownCpu(cluster).filter((role) => {
    if (role !== 'tidb' && role !== 'tiflash') return true;
    // Leave the role out if it is lost only as a whole, because then no survivor takes over load.
    const sharesAfterLosses = services.map((service) => service[role] ?? 1).filter((share) => share < 1);
    return sharesAfterLosses.length === 0 || sharesAfterLosses.some((share) => share > 0);
  });
  if (roles.length === 0) return [];
  const scopes = listOf(roles.map(scopeName));
  const source = roles.every((role) => role === 'tiflash') ? 'workload.analytics' : 'workload.qps';
  const clause = message(messages.withSource, {
    clause: message(messages.load, { scopes }),
    source,
  });
  return [{ sources: [source, ...roles.map((role) => `observed.${role}Cpu`)], clause }];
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
  const clause = message(messages.withSource, {
    clause: message(hasFill ? messages.equalDisks : messages.room),
    source: 'hardware.tikv.disk',
  });
  return [{ sources, clause }];
}
