/** Lists the assumptions that the conditions of a verdict rest on if no file gives a fact. */

import type { Role } from '../../base/facts/roles';
import { message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { find } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { podsInTurn } from '../../input/formats/operator/domains';
import { cpuUnchecked } from '../../model/capacity/load-assumptions';
import type { Description } from '../../model/description/describe';
import { type Fact, factSources } from '../../model/description/facts';
import { guessedMachines } from '../../model/description/nodes';
import { mustPodsBeApart } from '../../model/description/pods-apart';
import type { Service } from '../../model/results/service';
import type { Assumption } from '../../model/results/verdict';
import { scopeName } from '../../model/sizing/components';

const messages = {
  withSource: tr('{clause} (`{source}`)'),
  noTidb: tr('a TiDB server stays up, although the files list none'),
  ownNodes: tr('each Pod has a Node of its own'),
  bySubnet: tr('the zones follow the subnets'),
  inTurn: tr('the Pods stand in the zones in turn'),
  load: tr('the remaining {scopes} can carry the load'),
};

/** The command that shows the states of Pods and their Nodes. */
const podsSource = 'kubectl get pods -o wide';

/** The value that is assumed for each fact that a running cluster may not reveal. */
const usualValues: Partial<Record<Fact, Template>> = {
  replicas: tr('PD keeps 3 replicas'),
  policies: tr('the tables’ placement policies keep the default rules'),
  storeStates: tr('all stores are up'),
  memberStates: tr('all PD members are up'),
  storeLabels: tr('no two machines fail together'),
};

/** Returns an assumption for each fact that is neither measured nor stated. An unknown fact gets a visible clause. */
export function assumedFacts({ standings }: Description, ...facts: Fact[]): Assumption[] {
  return facts.flatMap((fact): Assumption[] => {
    const [source, usual] = [factSources[fact], usualValues[fact]];
    if (standings[fact] === 'measured' || standings[fact] === 'stated') return [];
    if (standings[fact] === 'assumed' || usual === undefined) return [{ sources: [source] }];
    return [{ sources: [source], clause: message(messages.withSource, { clause: message(usual), source }) }];
  });
}

/** Returns the assumptions about where the copies are and which of them are available. */
export function quorumAssumptions(cluster: Description): Assumption[] {
  return [
    ...assumedFacts(cluster, 'replicas', 'policies', 'storeStates', 'storeLabels', 'locationLabels', 'rules'),
    ...nodeAssumptions(cluster, 'tikv'),
  ];
}

export function pdAssumptions(cluster: Description): Assumption[] {
  return [...assumedFacts(cluster, 'memberStates'), ...nodeAssumptions(cluster, 'pd')];
}

/** Returns the assumptions about TiDB. A cluster that needs TiDB but lists none is assumed to have one that stays up. */
export function tidbAssumptions(cluster: Description): Assumption[] {
  if (cluster.demand.subject.isTikvAlone) return [];
  const isListed = cluster.nodes.some(({ role }) => role === 'tidb');
  const source = cluster.isKubernetes ? podsSource : factSources.serverStates;
  const states = isListed
    ? assumedFacts(cluster, 'serverStates')
    : [{ sources: [source], clause: message(messages.noTidb) }];
  return [...states.map((one) => ({ ...one, sources: [source] })), ...nodeAssumptions(cluster, 'tidb')];
}

/** Returns the assumption that each Pod has its own Node, if no file names the Node of a Pod. */
function nodeAssumptions(cluster: Description, role: Role): Assumption[] {
  return cluster.nodes.some((node) => node.role === role && node.machine === `pod ${node.id}`) &&
    !mustPodsBeApart(cluster, role)
    ? [
        {
          sources: [podsSource],
          clause: message(messages.withSource, { clause: message(messages.ownNodes), source: podsSource }),
        },
      ]
    : [];
}

/**
 * Returns the assumption that the Pods are spread over the zones in turn. A scale-in removes the Pods with the
 * highest numbers, wherever they run, and a spread constraint does not restore the balance. TiDB Operator v2 chooses
 * Pods by zone only with `schedulePolicies`.
 */
export function scaleInAssumptions(cluster: Cluster, removed: readonly Instance[]): Assumption[] {
  const sets = (cluster.kubernetes?.podSets ?? []).filter(
    ({ instances, spec }) =>
      !find(spec, 'schedulePolicies') && removed.some(({ id }) => instances.includes(id)),
  );
  const isOpen = podsInTurn(cluster).some(({ id }) => sets.some(({ instances }) => instances.includes(id)));
  const clause = message(messages.withSource, { clause: message(messages.inTurn), source: podsSource });
  return isOpen ? [{ sources: ['hosts'], clause }] : [];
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
 * Returns the assumption that components without a measured or modelled CPU use can carry the load. A component that
 * is only ever lost as a whole is left out. `services` has the service after each loss.
 */
export function loadAssumption(cluster: Description, services: readonly Service[]): Assumption[] {
  const roles = cpuUnchecked(cluster).filter((role) => {
    if (role !== 'tidb' && role !== 'tiflash') return true;
    const fewer = services.map((service) => service[role] ?? 1).filter((share) => share < 1);
    return fewer.length === 0 || fewer.some((share) => share > 0);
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
export function roomAssumptions({ data, stores }: Description): Assumption[] {
  const lacksDisk = stores.some(({ node, store }) => node.role === 'tikv' && store.capacityBytes === 0);
  const sources = [
    ...(data.isAssumed ? ['workload.data'] : []),
    ...(lacksDisk ? ['hardware.tikv.disk'] : []),
  ];
  return sources.length === 0 ? [] : [{ sources }];
}
