/** Collects what the model of the network needs to know of a cluster. */

import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { Config } from '../../../engines/placement/model/config';
import type { PdRule } from '../../../engines/placement/model/rule';
import { defaultRules } from '../../../engines/placement/rules/default-rules';
import type { RuleSet } from '../../../engines/placement/rules/rule-set';
import type { Cluster } from '../../../input/cluster/cluster';
import { distanceLabelsOf } from '../../../input/cluster/distance-labels';
import { isZoneLevel } from '../../../input/cluster/level-names';
import { readZoneOf } from '../../../input/cluster/read-zone';
import { askedReplicaRead } from '../../../input/config/counted-variables';
import { namedZonesOf, scheduledZoneCount, unnamedZoneSpread } from '../../../input/formats/operator/domains';
import { unnamedZones } from '../../../input/formats/operator/pod-outcomes';
import type { Plan } from '../../../input/formats/plan/plan';
import type { NetworkFacts } from '../../network/network';
import { type DataClasses, isForTiflash } from '../classes';
import type { Node } from '../nodes';
import type { Requests } from '../settings/requests';
import { statedPrioritiesOf } from './leader-priorities';

interface Known extends DataClasses {
  readonly nodes: readonly Node[];
  readonly config: Config;
  readonly rules: RuleSet | undefined;
  readonly requests: Pick<Requests, 'pdLeader' | 'drAutoSync'>;
}

export function networkFactsOf(cluster: Cluster, plan: Plan | undefined, known: Known): NetworkFacts {
  const { nodes, config, rules, requests } = known;
  const levels = config.replication.locationLabels;
  const located = { nodes, levels, isKubernetes: cluster.kubernetes !== undefined };
  return {
    nodes: inScheduledZones(cluster, nodes),
    hasUnnamedZones: cluster.hasUnnamedZones === true,
    plan,
    version: cluster.version.value,
    replicaRead: askedReplicaRead(cluster, plan)?.value,
    keys: {
      levels: levels.map((level) => level.toLowerCase()),
      city: distanceLabelsOf(cluster).region?.toLowerCase(),
      centre: requests.drAutoSync?.labelKey.toLowerCase(),
    },
    rules: rulesOfMostData(known),
    rejectLeader: config.labelProperty['reject-leader'] ?? [],
    pdLeader: requests.pdLeader,
    pdPriorities: statedPrioritiesOf(cluster, located, rules, requests.pdLeader),
    readZones: new Map(cluster.instances.map((one) => [one.id, readZoneOf(cluster, one)])),
    drAutoSync: requests.drAutoSync,
  };
}

/** Gives the Pods the zones over which their manifests spread them, if no store has a label for its zone. */
function inScheduledZones(cluster: Cluster, nodes: readonly Node[]): readonly Node[] {
  const hasZone = ({ role, domains }: Node) => role === 'tikv' && [...domains.keys()].some(isZoneLevel);
  if (cluster.kubernetes === undefined || nodes.some(hasZone) || scheduledZoneCount(cluster) < 2)
    return nodes;
  const zones = scheduledZonesOf(cluster);
  return nodes.map((node) => {
    const zone = zones.get(node.id);
    return zone === undefined ? node : { ...node, likelyDomains: new Map([['zone', zone], ...node.domains]) };
  });
}

/** Returns a likely zone for each Pod that the manifests spread over zones, by its id, even if PD has no label for it. */
function scheduledZonesOf({ kubernetes }: Cluster): Map<string, string> {
  const sets = kubernetes?.podSets ?? [];
  const named = namedZonesOf(sets);
  return new Map(
    sets.flatMap((set) => {
      const spread = unnamedZoneSpread(set) ? (named.length > 1 ? named : unnamedZones) : [];
      const zones = set.scheduling.zones ? namedZonesOf([set]) : spread;
      return set.instances.flatMap((id, index) => {
        const zone = zones[index % zones.length];
        return zone === undefined ? [] : [[id, zone] as const];
      });
    }),
  );
}

/**
 * Returns the rules of the data without a policy, or those of the largest class if policies are known to hold most of
 * the data. PD refuses rules that match no store.
 */
function rulesOfMostData({ classes, areSharesAssumed, nodes, config }: Known): readonly PdRule[] {
  const [main] = classes;
  const largest = classes.reduce((a, b) => (a === undefined || b.share > a.share ? b : a), main);
  const hasStore = ({ labelConstraints }: PdRule) =>
    nodes.some(({ role, labels, domains }) => {
      const located = [...labels, ...[...domains].map(([key, value]) => ({ key, value }))];
      return role === 'tikv' && matchesConstraints({ labels: located }, labelConstraints);
    });
  return (
    [areSharesAssumed || (main?.share ?? 0) >= 0.5 ? main : largest, main]
      .map((dataClass) => dataClass?.rules.filter((rule) => !isForTiflash(rule)) ?? [])
      .find((rules) => rules.some(({ role }) => role !== 'learner') && rules.every(hasStore)) ??
    defaultRules(config.replication, false)
  );
}
