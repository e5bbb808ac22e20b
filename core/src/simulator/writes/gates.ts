/**
 * Computes the gates: the limits that writes meet before they reach a store. These are TiDB's CPU, PD's timestamps
 * and the network.
 */

import { remembered } from '../../base/collections/remembered';
import { servingLoad } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';

export interface Gates {
  /** The utilisation of TiDB's CPU under today's workload. May exceed 1. */
  readonly tidbCpu: number;
  /** The same for PD's capacity to issue timestamps. */
  readonly timestamps: number;
  /** The network bandwidth of one machine in bytes per second. Infinite if the plan does not give it. */
  readonly networkBandwidth: number;
  /** The number of machines with a running TiDB server. */
  readonly tidbMachines: number;
}

/**
 * Returns a function that gives the gates for the serving nodes. The results are cached, because those nodes rarely
 * change between two steps of the writes.
 */
export const gatesOf = remembered((described: Description) =>
  remembered((serving: readonly Node[]): Gates => {
    const { sheet, subject } = described.demand;
    const tidbCpuUsage = servingLoad(described, serving).find(
      (usage) => usage.component === 'tidb' && usage.resource === 'cpu',
    );
    return {
      tidbCpu: tidbCpuUsage?.use ?? 0,
      timestamps: sheet.value('pd_tso_use')?.mid ?? 0,
      networkBandwidth: subject.plan?.network.bandwidth?.value.mid ?? Number.POSITIVE_INFINITY,
      tidbMachines: new Set(serving.filter(({ role }) => role === 'tidb').map(({ machine }) => machine)).size,
    };
  }),
);
