/** The work of each component that its nodes share, by the formulas of a profile. Nothing of what is not known. */

import type { Interval } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import { busyShare } from '../results/overload';
import type { Resource } from '../results/resource';
import type { MemoryUse } from './memory';
import type { Work } from './work';

export function tidbWorks(sheet: Sheet): Work[] {
  return worksOf([
    {
      resource: 'cpu',
      nodes: sheet.value('tidb_servers_for_load'),
      limit: cpuLimit(sheet),
      grows: 'queries',
      copied: 0,
    },
    queryWork(sheet, 'network', 'tidb_traffic', 'machine_bandwidth'),
    queryWork(sheet, 'connections', 'connections', 'tidb_connection_limit'),
  ]);
}

export function tikvWorks(sheet: Sheet, memory: MemoryUse | undefined): Work[] {
  const peers = sheet.value('memory_peers');
  const stores = sheet.value('stores')?.mid ?? 0;
  const room = memory === undefined || memory.leftForPeers <= 0 ? undefined : memory.leftForPeers / stores;
  return worksOf([
    {
      resource: 'cpu',
      nodes: quotient(sheet.value('tikv_cores_needed'), sheet.value('tikv_node_cores')?.mid),
      limit: cpuLimit(sheet),
      grows: 'queries',
      copied: writtenShare(sheet),
    },
    { resource: 'memory', nodes: quotient(peers, room), limit: 1, grows: 'data', copied: 1 },
    diskWork(sheet, 'iops', 'disk_operations', 'tikv_disk_iops'),
    diskWork(sheet, 'disk-bandwidth', 'disk_traffic', 'tikv_disk_bandwidth'),
    queryWork(sheet, 'network', 'tikv_traffic', 'machine_bandwidth'),
  ]);
}

function diskWork(sheet: Sheet, resource: Resource, work: string, disk: string): PerhapsWork {
  const capacity = sheet.value(disk)?.mid;
  const nodes = quotient(sheet.value(work), capacity === undefined ? undefined : capacity * busyShare);
  const all = sheet.value('disk_traffic')?.mid ?? 0;
  const reads = (sheet.value('disk_reads')?.mid ?? 0) * blockBytes;
  return { resource, nodes, limit: busyShare, grows: 'queries', copied: all <= 0 ? 0 : 1 - reads / all };
}

const blockBytes = 32 * 1024;

/** Work that follows the queries to whichever nodes are left. */
function queryWork(sheet: Sheet, resource: Resource, work: string, ofNode: string): PerhapsWork {
  const capacity = sheet.value(ofNode)?.mid;
  const nodes = quotient(sheet.value(work), capacity === undefined ? undefined : capacity * busyShare);
  return { resource, nodes, limit: busyShare, grows: 'queries', copied: 0 };
}

/** One leader does it all: more members are no help. */
export function pdWorks(sheet: Sheet): Work[] {
  return worksOf([
    { resource: 'timestamps', nodes: sheet.value('pd_tso_use'), limit: 1, grows: 'queries', copied: 0 },
    {
      resource: 'cpu',
      nodes: quotient(sheet.value('pd_cores_needed'), sheet.value('pd_node_cores')?.mid),
      limit: cpuLimit(sheet),
      grows: 'queries',
      copied: 0,
    },
  ]);
}

export function tiflashWorks(sheet: Sheet): Work[] {
  const limit = sheet.value('usable_share')?.mid;
  const disk = sheet.value('tiflash_node_disk')?.mid;
  if (limit === undefined || disk === undefined) return [];
  const nodes = quotient(sheet.value('tiflash_storage'), disk * limit);
  return worksOf([{ resource: 'disk-space', nodes, limit, grows: 'data', copied: 1 }]);
}

/** The textbook counts queries a server, and plans no more than it gives. */
function cpuLimit(sheet: Sheet): number {
  return sheet.value('cpu_limit')?.mid ?? 1;
}

interface PerhapsWork extends Omit<Work, 'nodes'> {
  readonly nodes: Interval | undefined;
}

function worksOf(works: readonly PerhapsWork[]): Work[] {
  return works.flatMap(({ nodes, ...work }) => {
    if (nodes === undefined || ![nodes.low, nodes.mid, nodes.high].every(Number.isFinite)) return [];
    // No work at all asks for nothing, and is what stands for a load that is not known.
    return nodes.high > 0 ? [{ ...work, nodes }] : [];
  });
}

/** Of TiKV's CPU time what writes take, which every copy does again. */
function writtenShare(sheet: Sheet): number {
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  const writes = mid('write_share') * mid('tikv_write_cost');
  const reads = (mid('point_share') + mid('range_share') + mid('read_share')) * mid('tikv_read_cost');
  return writes + reads <= 0 ? 0 : writes / (writes + reads);
}

function quotient(work: Interval | undefined, by: number | undefined): Interval | undefined {
  if (work === undefined || by === undefined || by <= 0) return undefined;
  return { low: work.low / by, mid: work.mid / by, high: work.high / by };
}
