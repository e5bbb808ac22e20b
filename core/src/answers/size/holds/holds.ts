/** Finds the most data and QPS that the nodes take, on assumed hardware where the files state none. */

import { remembered } from '../../../base/collections/remembered';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Description } from '../../../model/description/describe';
import type { Headroom, Holds } from '../../../model/results/size-result';
import { unreadForCounts } from '../../conditions/unread';
import { dataLimitsOf, headroomOf } from '../headroom';
import { type AssumedValue, assumedCpu, assumedDisks, withAssumed } from './assumed-hardware';
import { limitSentence } from './limit-sentence';
import { inMysql, roomOf, usedBytesAt } from './room';

export interface AssumedHeadroom extends Headroom {
  readonly assumed: readonly AssumedValue[];
  /** The cluster with a plan that states the assumptions. */
  readonly equipped: Description;
}

/** Returns the limits on data and QPS with the assumptions on which they rest. */
export const assumedHeadroomOf = remembered((cluster: Description): AssumedHeadroom => {
  const { subject } = cluster.demand;
  if (subject.shapes.tikv.count === 0 || unreadForCounts(subject.plan) !== undefined)
    return { data: null, qps: null, assumed: [], equipped: cluster };
  const servesQueries = subject.shapes.tidb.count > 0 || subject.isTikvAlone;
  const assumed = [...assumedDisks(subject, 'tikv'), ...(servesQueries ? assumedCpu(subject) : [])];
  const equipped = withAssumed(cluster, assumed);
  const { data, qps } = headroomOf(equipped);
  return { data, qps: servesQueries ? qps : null, assumed, equipped };
});

/** Returns the key `holds` of the answer of `size`. */
export function holdsOf(cluster: Description): Unrendered<Holds> {
  const { data, qps, assumed, equipped } = assumedHeadroomOf(cluster);
  const room = data && roomOf(equipped);
  const withoutRepair = data && dataLimitsOf(equipped).withoutRepair();
  return {
    data: data?.most ?? null,
    usedBytes: room?.usedBytes ?? null,
    fill: room?.fill ?? null,
    usedBytesWithoutRepair: withoutRepair && usedBytesAt(equipped, withoutRepair),
    innodbSize: room && inMysql(room.found),
    innodbSizeWithoutRepair: withoutRepair && inMysql(withoutRepair),
    diskBytes: room?.diskBytes ?? null,
    limit: room && limitSentence(equipped, room),
    qps: qps?.most ?? null,
    assumed: assumed.map(({ path, value }) => ({ key: path.join('.'), value })),
  };
}
