/** The directories of an imported topology. */

import { groupBy } from '../../base/collections/maps';
import { isUnder } from '../../input/cluster/apply-plan';
import type { ImportedNode } from '../../input/import/inventory';
import { hostAndPort } from './merge';

/** Below it TiUP puts what has no directory, such as the exporters. */
const defaultRoot = '/home/tidb/deploy';

/**
 * The nodes without the directories that TiUP would refuse in a new file. It tolerates them in a cluster that runs: one from
 * TiDB Ansible has a single directory for all processes of a machine, and `display` may print relative ones.
 */
export function withValidDirectories(nodes: readonly ImportedNode[]): ImportedNode[] {
  const hostOf = ({ address }: ImportedNode) => hostAndPort(address).host;
  const machines = groupBy(nodes, hostOf);
  return nodes.map((node) => {
    const { dataDir, deployDir, ...rest } = node;
    const others = (machines.get(hostOf(node)) ?? []).filter((other) => other !== node);
    const theirData = others.flatMap((other) => listOf(other.dataDir));
    const data = listOf(dataDir);
    const hasData = data.length > 0 && data.every((path) => isApart(path, theirData));
    // The data directory matters more: it tells the disk.
    const hasDeploy =
      deployDir !== undefined &&
      isApart(deployDir, [...theirData, ...others.flatMap((other) => listOf(other.deployDir))]) &&
      !data.some((path) => overlap(path, `${deployDir}/log`));
    return { ...rest, ...(hasData && dataDir && { dataDir }), ...(hasDeploy && { deployDir }) };
  });
}

/** TiFlash may have several. */
function listOf(directories: string | undefined): string[] {
  return directories?.split(',').map((path) => path.trim()) ?? [];
}

function isApart(path: string, others: readonly string[]): boolean {
  return path.startsWith('/') && !isUnder(defaultRoot, path) && !others.some((other) => overlap(path, other));
}

function overlap(one: string, other: string): boolean {
  return isUnder(one, other) || isUnder(other, one);
}
