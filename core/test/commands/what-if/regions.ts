/** Clusters with many Regions, for the tests of their count and of their cures. */

import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import type { InputFile } from '#core/workspace/files';
import { filesOf, type Shape } from '../../model/capacity/clusters';
import { describedIn } from './tried';

export interface Crowded extends Shape {
  readonly version?: string;
  readonly diskTb: number;
  /** The data of all replicas on disk. */
  readonly usedTb: number;
  /** The measured number. Without it, the Regions are estimated from the data. */
  readonly regions?: number | undefined;
  readonly memoryGib?: number;
  readonly workload?: string;
  readonly objectives?: string;
  readonly prices?: string;
}

export function crowded(cluster: Crowded): InputFile[] {
  const { version = 'v7.5.6', diskTb, usedTb, regions, workload = 'qps: 1000', objectives = '' } = cluster;
  const plan = [
    `workload: { sizeOnDisk: ${usedTb} TB, ${workload} }`,
    `observed: { otherFiles: 0${regions ? `, regions: ${regions}` : ''} }`,
    `objectives: { ${objectives} }`,
    cluster.prices ?? '',
  ];
  return filesOf(cluster, plan.join('\n')).map(({ path, text }) => ({
    path,
    text:
      path === 'topology.yaml'
        ? `# regionwise: version=${version}\n${text}`
        : text.replace(
            /disk: \d TB }/,
            `disk: 1 TB }, tikv: { disk: ${diskTb} TB, memory: ${cluster.memoryGib ?? 256} GiB }`,
          ),
  }));
}

/** Returns the number of TiKV once the order is bought, and what decides it. */
export function storesFor(files: readonly InputFile[]) {
  const order = ordersOf(describedIn(files)).find(({ component }) => component === 'tikv');
  return {
    count: Math.max(order?.count.mid ?? 0, order?.present ?? 0),
    because: order?.short && order.because,
  };
}
