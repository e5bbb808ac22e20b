/** Asks `size` for the capacity of a cluster on which a benchmark ran. */
import { stringify } from 'yaml';
import { render } from '#core/base/messages/message';
import { size } from '#core/commands/size';
import { transactionOf } from './benchmarks';
import type { Setup } from './points';

/** CPU use is proportional to the load. This load is light, so that `size` does not search for remedies. */
const qps = 100;

/** Returns the transactions a second at which `size` finds the busier tier at 100 % CPU. Throws if it gives no figure. */
export function sizedCapacity(setup: Setup): number {
  const answer = size(filesOf(setup), { language: 'en', horizon: 0 });
  if (!answer.ok) throw new Error(render(answer.problem, 'en'));
  const use = answer.result.figures.find(({ name }) => name === 'latency.cpuUse');
  if (use === undefined) throw new Error(`size gives no CPU use for ${JSON.stringify(setup)}`);
  return qps / use.value / transactionOf(setup.benchmark).queries;
}

function filesOf({ version, benchmark, tidbNodes, tidbCores, tikvNodes, tikvCores }: Setup) {
  const { queries, points, ranges, keys, commits } = transactionOf(benchmark);
  const writes = commits === 0 ? 0 : queries - points - ranges;
  const servers = (length: number, subnet: number) =>
    Array.from({ length }, (_, at) => ({ host: `10.0.${subnet}.${at + 1}` }));
  const share = (count: number) => `${((100 * count) / queries).toFixed(4)} %`;
  const topology = {
    pd_servers: servers(3, 1),
    tidb_servers: servers(tidbNodes, 2),
    tikv_servers: servers(tikvNodes, 3),
  };
  const plan = {
    version,
    workload: {
      qps,
      statements: { pointGet: share(points), rangeScan: share(ranges), write: share(writes) },
    },
    hardware: { tidb: { cpu: tidbCores }, tikv: { cpu: tikvCores } },
    ...(writes > 0 && { formulas: { keys_per_write: keys / writes, commits_per_write: commits / writes } }),
  };
  return [
    { path: 'topology.yaml', text: stringify(topology) },
    { path: 'topology.plan.yaml', text: stringify(plan) },
  ];
}
