/** What writes pass before they reach a disk: the TiDB servers, PD's timestamps and the network. */

import { remembered } from '../../base/collections/remembered';
import { servingLoad } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';

export interface Gates {
  /** The shares that the plan's queries take today, by the judge of `size`. They may exceed 1. */
  readonly tidbCpu: number;
  readonly timestamps: number;
  /** Bytes a second of one machine; infinite where the plan does not give it. */
  readonly line: number;
  /** Machines with a TiDB server that serves. */
  readonly tidbMachines: number;
}

/** The nodes that serve change seldom, and the steps of the writes are many. */
export const gatesOf = remembered((cluster: Description) =>
  remembered((serving: readonly Node[]): Gates => {
    const { sheet, subject } = cluster.demand;
    const tidb = servingLoad(cluster, serving).find(
      (one) => one.component === 'tidb' && one.resource === 'cpu',
    );
    return {
      tidbCpu: tidb?.use ?? 0,
      timestamps: sheet.value('pd_tso_use')?.mid ?? 0,
      line: subject.plan?.network.bandwidth?.value.mid ?? Number.POSITIVE_INFINITY,
      tidbMachines: new Set(serving.filter(({ role }) => role === 'tidb').map(({ machine }) => machine)).size,
    };
  }),
);
