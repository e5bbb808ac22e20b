/** Builds the fixes that change PD's `location-labels` and `isolation-level`, in a topology or a manifest. */

import { tr } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { replaceWord } from '../../edits/label-edits';
import { fittingIsolation } from '../../edits/lower-isolation';
import { setReplication } from '../../edits/set-replication';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel, rankOf } from '../../input/cluster/level-names';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { describeCluster } from '../../model/description/describe';
import type { RuleContext } from '../context';
import { podSetsOf } from '../k8s/pod-sets';
import { type LocationLabel, labelOf } from '../locations';
import { choiceFix, triedFix } from '../messages';
import type { Edit, Fix } from '../rule';
import { onKubernetes } from '../settings';
import { coarseToFine } from './nesting';

const titles = {
  set: tr('Set replication.location-labels: {levels}'),
  remove: tr('Remove {level} from location-labels'),
  isolate: tr('Set isolation-level to {level}'),
  clear: tr('Clear isolation-level'),
};

/**
 * Returns the keys to suggest as levels, coarse to fine. A key must be a well-known location name, such as `zone`, and
 * more than half of the stores must have it. Other keys, such as `disk`, are for placement rules.
 */
export function suggestedLevels(stores: readonly Instance[]): string[] {
  const locationKeys = labelKeysOf(stores).filter(
    (key) =>
      rankOf(key) !== undefined &&
      stores.filter((store) => labelOf(store, key) !== undefined).length > stores.length / 2,
  );
  return coarseToFine(locationKeys, stores);
}

/** Returns each label key that one of the stores has. */
export function labelKeysOf(stores: readonly Instance[]): string[] {
  return [...new Set(stores.flatMap((store) => store.labels.map(({ key }) => key)))];
}

/** Returns the levels that the stores' labels suggest. For Pods, these are the zone, the Node, and the keys that spread them. */
export function likelyLevels(cluster: Cluster, { tikv }: RuleContext): string[] {
  if (!onKubernetes(cluster)) {
    const known = suggestedLevels(tikv);
    return known.length > 0 ? known : coarseToFine(labelKeysOf(tikv), tikv);
  }
  const keys = podSetsOf(cluster, 'tikv').flatMap(({ scheduling }) =>
    scheduling.spread.map(({ topologyKey }) => topologyKey),
  );
  const zone = keys.some(isZoneKey) ? [] : ['topology.kubernetes.io/zone'];
  const host = keys.some(isMachineLevel) ? [] : ['kubernetes.io/hostname'];
  return coarseToFine([...new Set([...zone, ...keys, ...host])], tikv);
}

/** Returns the fix that writes this list of levels. */
export function levelsFix(cluster: Cluster, context: RuleContext, levels: readonly string[]): Fix[] {
  const edits = levels.length === 0 ? [] : setReplication(cluster, 'location-labels', levels);
  return triedFix(context, titles.set, { levels: `[${levels.join(', ')}]` }, edits);
}

/** Returns the edits that rename a level. PD does not start unless `isolation-level` follows. */
export function renameLevel({ replication }: Cluster, { name, at }: LocationLabel, newName: string): Edit[] {
  const isolation = asScalar(replication.isolationLevelNode);
  return (isolation?.text === name ? [at, isolation] : [at]).map((one) => replaceWord(one, name, newName));
}

/** Returns the fix that drops a level. If it is the isolation level, the next finer one takes its place. */
export function removeLevelFix(cluster: Cluster, context: RuleContext, level: string): Fix[] {
  const { locationLabels, isolationLevel } = cluster.replication;
  const finer = locationLabels.value[locationLabels.value.indexOf(level) + 1] ?? '';
  const others = locationLabels.value.filter((name) => name !== level);
  if (others.length === 0) return [];
  return triedFix(context, titles.remove, { level }, [
    ...setReplication(cluster, 'location-labels', others),
    ...(isolationLevel.value === level ? setReplication(cluster, 'isolation-level', finer) : []),
  ]);
}

/**
 * Returns a fix for each level that has a failure domain for every replica, the strictest first. If there is none, the
 * only fix clears `isolation-level`.
 */
export function isolationFixes(cluster: Cluster, context: RuleContext): Fix[] {
  const { locationLabels, maxReplicas } = cluster.replication;
  const described = describeCluster(cluster, context.plan);
  const fitting = locationLabels.value.filter(
    (level) =>
      (onKubernetes(cluster) || context.tikv.some((store) => labelOf(store, level))) &&
      fittingIsolation(described, level, maxReplicas.value) === level,
  );
  return (fitting.length > 0 ? fitting : ['']).flatMap((level) =>
    choiceFix(
      level ? titles.isolate : titles.clear,
      { level },
      setReplication(cluster, 'isolation-level', level),
    ),
  );
}
