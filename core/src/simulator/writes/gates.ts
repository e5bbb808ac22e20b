/** Computes the "gates", the limits that writes pass before a disk: TiDB's CPU, PD's timestamps and the network. */

import { remembered } from '../../base/collections/remembered';
import { servingLoad } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';

export interface Gates {
  /** The utilisation of each by the plan's queries today, as `size` computes it. It may exceed 1. */
  readonly tidbCpu: number;
  readonly timestamps: number;
  /** The network bandwidth of one machine in bytes per second. Infinite if the plan does not give it. */
  readonly line: number;
  /** The number of machines with a running TiDB server. */
  readonly tidbMachines: number;
}

/** Returns the gates for the serving nodes. It is cached, because those nodes change far less often than writes step. */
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
