/** Decides whether the CPU was measured at so little load that background jobs took most of it. */

import type { Plan } from '../../../input/formats/plan/plan';

/**
 * Background jobs of a small cluster took about 11 % of its cores at 1 QPS (measured on v8.5.0). Few queries that use
 * more than `cpu` are heavy ones, and do explain the use.
 */
const idleBelow = { qps: 100, cpu: 0.25 };

/** Returns true if a measured CPU use of TiDB or TiKV says little about the cost of a query. */
export function wasNearlyIdle(plan: Plan | undefined): boolean {
  const { qps = plan?.workload.qps, tidbCpu, tikvCpu } = plan?.observed ?? {};
  const uses = [tidbCpu, tikvCpu].flatMap((use) => use?.value.mid ?? []);
  return (
    qps !== undefined && qps.value.mid < idleBelow.qps && uses.length > 0 && Math.max(...uses) < idleBelow.cpu
  );
}
