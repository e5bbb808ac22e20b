/** Decides which room for a repair counts in a cluster. The counts of nodes and the marks of losses both ask here. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { spareMembers } from '../../../base/facts/majority';
import { atLeast } from '../../../base/facts/versions';
import type { Cluster } from '../../../input/cluster/cluster';
import { type RepairWay, wantedRepairWay } from '../../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../description/describe';
import { stopsWritesFirst } from '../../disks/account/limits';
import type { CopyRule } from '../../mean-shares/copy-rule';
import type { Subject } from '../../sizing/subject';

/** Returns the way that is judged for `wanted`. It is `in-place` instead of `anywhere` if no repair may fill a disk. */
export function repairWayOf(subject: Subject, wanted = wantedRepairWay(subject.plan)): RepairWay {
  return wanted === 'anywhere' && (stopsWritesFirst(subject) || refusesOtherZones(subject.cluster))
    ? 'in-place'
    : wanted;
}

/**
 * Returns for how much of the data PD can rebuild the replicas of a lost TiKV store. A Region with one or two voters loses
 * its quorum with any of them, and only a leader with a quorum can add a replica (TiDB documentation, TiDB Scheduling). A
 * lost learner is rebuilt. With `none`, no room is kept for a lost TiKV, but a store that is emptied still needs it.
 */
export const repairableData = remembered((rules: readonly CopyRule[]): 'all' | 'some' | 'none' => {
  const onTikv = rules.filter(({ component }) => component === 'tikv');
  const classes = [...groupBy(onTikv, ({ dataClass }) => dataClass).values()].map((ofClass) =>
    ofClass.flatMap(({ merged }) => merged),
  );
  const keepQuorum = classes.map(
    (ofClass) => spareMembers(sum(ofClass.map(({ role, count }) => (role === 'learner' ? 0 : count)))) > 0,
  );
  if (keepQuorum.every(Boolean)) return 'all';
  return keepQuorum.some(Boolean) || classes.flat().some(({ role }) => role === 'learner') ? 'some' : 'none';
});

/** Returns the setting that keeps PD from all repair, if there is one. */
export function settingAgainstRepair({
  view,
}: Description): 'halt-scheduling' | 'replica-schedule-limit 0' | undefined {
  const { haltScheduling, replicaScheduleLimit } = view.config.schedule;
  return haltScheduling
    ? 'halt-scheduling'
    : replicaScheduleLimit === 0
      ? 'replica-schedule-limit 0'
      : undefined;
}

/**
 * Returns true for the versions of PD that wait for room in the best zone. Later ones drop the full stores before they
 * rank the rest by isolation. Source: tikv/pd checker/replica_strategy.go, SelectStoreToAdd.
 */
function refusesOtherZones({ version }: Cluster): boolean {
  return atLeast(version.value, 'v5.0.0') && !atLeast(version.value, 'v5.0.3');
}

/** Returns the cluster with `objectives.repair: in-place` instead of `anywhere`. */
export const repairingInPlace = remembered((described: Description): Description => {
  const { cluster, plan } = described.source;
  if (plan === undefined || wantedRepairWay(plan) !== 'anywhere') return described;
  const repair = { value: 'in-place', origin: 'plan' } as const;
  return describeCluster(cluster, { ...plan, objectives: { ...plan.objectives, repair } });
});

/** Returns the cluster with room to rebuild each loss that it must survive, unless its plan states `objectives.rebuild`. */
export function rebuildingAll(described: Description): Description {
  const { cluster, plan } = described.source;
  const { survive, rebuild } = plan?.objectives ?? {};
  if (plan === undefined || rebuild !== undefined || survive?.unit !== 'domain') return described;
  return describeCluster({ ...cluster }, { ...plan, objectives: { ...plan.objectives, rebuild: survive } });
}
