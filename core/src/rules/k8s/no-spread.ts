import { tr } from '../../base/messages/message';
import { insertItem, setPath } from '../../base/text/edit/edit';
import type { Place } from '../../base/text/tree/node';
import { asSequence, find } from '../../base/text/tree/walk';
import { selects } from '../../engines/scheduler/selectors';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet, Zones } from '../../input/cluster/pod-set';
import { componentKey } from '../../input/formats/operator/pod-labels';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { choiceFix, listed, related } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { hiddenCauseOf, selectorFix } from './idle-constraint';
import { podSetsOf } from './pod-sets';

/**
 * Reports sets of PD or TiKV Pods that may all run on one Kubernetes Node, because neither a spread constraint nor an
 * anti-affinity keeps them apart.
 */
export const noSpread: Rule = {
  code: 'k8s/no-spread',
  severity: 'warning',
  title: tr('Pods that nothing keeps apart'),
  needs: ['pd'],
  facts: ['podSpec'],
  check: function* (cluster) {
    const hasSeveralTiKVSets = podSetsOf(cluster, 'tikv').length > 1;
    for (const set of podSetsOf(cluster, 'pd', 'tikv')) {
      const {
        spread,
        apart: isKeptApart,
        zones,
        ineffectiveAntiAffinity: unmatchedAntiAffinity,
        preferredAntiAffinity,
      } = set.scheduling;
      // `k8s/idle-constraint` reports a spread that selects other Pods.
      if (spread.length + set.constraints.spread.length > 0 || isPlacedByZones(zones, hasSeveralTiKVSets))
        continue;
      if (preferredAntiAffinity !== undefined && set.instances.length > 1)
        yield onlyPreferredViolation(set, preferredAntiAffinity);
      if (isKeptApart) continue;
      if (unmatchedAntiAffinity !== undefined && set.instances.length > 1) {
        const [term] = [...set.constraints.antiAffinity, ...set.constraints.preferredAntiAffinity];
        const isForOthers = podSetsOf(cluster).some(({ constraints }) => term && selects(term, constraints));
        yield {
          ...unmatchedSelectorViolation(set, unmatchedAntiAffinity),
          ...(term && hiddenCauseOf(set, term, set.name)),
          fixes: term && !isForOthers ? selectorFix(cluster, [set], term) : [],
        };
        continue;
      }
      const found = set.role === 'pd' ? pdViolation(set) : tikvViolation(cluster, set);
      if (found !== undefined) yield { ...found, fixes: spreadFix(cluster) };
    }
  },
};

/** Returns a fix that spreads PD, TiKV and TiDB over Nodes, and over zones if `location-labels` has a zone key. */
function spreadFix(cluster: Cluster): Fix[] {
  if (cluster.kind !== 'tidbcluster') return [];
  const zoneLevel = cluster.replication.locationLabels.value.find(isZoneKey);
  const keys = [...(zoneLevel === undefined ? [] : [nodeLabelOf(zoneLevel)]), 'kubernetes.io/hostname'];
  const hasSeveralTiKVSets = podSetsOf(cluster, 'tikv').length > 1;
  const sets = podSetsOf(cluster, 'pd', 'tikv', 'tidb').filter(
    ({ role, instances, scheduling: { spread, apart: isKeptApart, zones } }) =>
      (role !== 'tidb' || instances.length > 1) &&
      spread.length === 0 &&
      !isKeptApart &&
      !isPlacedByZones(zones, hasSeveralTiKVSets),
  );
  const constraints = keys.map((topologyKey) => ({ topologyKey }));
  const edits = sets.flatMap(({ pods }) => setPath(pods, ['topologySpreadConstraints'], constraints));
  const name = listed(sets.map((set) => set.name));
  return choiceFix(spreadTitle, { name, keys: listed(keys) }, edits);
}

const spreadTitle = tr('Spread {name} by {keys}');

/** A constraint needs the real Node label. TiDB Operator translates the short name `zone` only in PD's location labels. */
function nodeLabelOf(zoneLevel: string): string {
  return zoneLevel === 'zone' ? 'topology.kubernetes.io/zone' : zoneLevel;
}

/** Returns a fix that adds the zones to the spread constraints that apply to a set: its own, or else the cluster's. */
export function zoneSpreadFix(cluster: Cluster, { name, pods, spec }: PodSet, zoneLevel: string): Fix[] {
  if (cluster.kind !== 'tidbcluster') return [];
  const [key, topologyKey] = ['topologySpreadConstraints', nodeLabelOf(zoneLevel)];
  const list = [pods, spec].map((map) => asSequence(find(map, key)?.value)).find((one) => one?.items.length);
  const edits = list ? insertItem(list, { topologyKey }) : setPath(pods, [key], [{ topologyKey }]);
  return choiceFix(spreadTitle, { name, keys: topologyKey }, edits);
}

/**
 * Returns true if the Pods are spread evenly over named zones. With several TiKV sets, one named zone is enough,
 * because each set may be in a different zone.
 */
function isPlacedByZones(zones: Zones | undefined, hasSeveralTiKVSets: boolean): boolean {
  return zones?.even === true && (hasSeveralTiKVSets || zones.values.length > 1);
}

function onlyPreferredViolation({ name }: PodSet, at: Place): Violation {
  return {
    at,
    severity: 'information',
    template: tr(
      'This anti-affinity is only a preference: if there are too few Nodes, several Pods of {name} run on one. To rule that out, use requiredDuringSchedulingIgnoredDuringExecution.',
    ),
    args: { name },
    topic: 'k8s/no-spread',
  };
}

function unmatchedSelectorViolation(
  { name, countAt, constraints: { labels } }: PodSet,
  at: Place,
): Violation {
  const component = labels.get(componentKey) ?? '';
  return {
    at,
    template: tr(
      'This selector matches no Pod of {name}, so the anti-affinity has no effect: several may run on one Node. TiDB Operator labels them app.kubernetes.io/component: {component}.',
    ),
    args: { name, component },
    related: [related(countAt, tr('The Pods.'))],
    topic: 'k8s/no-spread',
  };
}

function pdViolation(set: PodSet): Violation | undefined {
  const count = set.instances.length;
  if (count < 3) return undefined;
  return {
    at: set.countAt,
    template: tr(
      'Nothing keeps the {count} PD apart: a majority may run on one Node, and the whole cluster stops with it. Add topologySpreadConstraints or anti-affinity.',
    ),
    args: { count },
    topic: 'k8s/no-spread',
  };
}

function tikvViolation(cluster: Cluster, set: PodSet): Violation | undefined {
  const levels = cluster.replication.locationLabels.value;
  const count = set.instances.length;
  if (count < 2) return undefined;
  return {
    at: set.countAt,
    template: levels.length === 0 ? messageWithoutLevels : messageWithLevels,
    args: { levels: listed(levels), count },
    topic: 'k8s/no-spread',
  };
}

const messageWithLevels = tr(
  'PD has to isolate replicas by {levels}, but nothing keeps the {count} stores apart: all of them, and all replicas, may run in one failure domain. Add topologySpreadConstraints for the same keys, or anti-affinity.',
);

const messageWithoutLevels = tr(
  'Nothing keeps the {count} TiKV apart: several may run on one Node, and Regions lose their quorum if it fails. Add topologySpreadConstraints or anti-affinity.',
);
