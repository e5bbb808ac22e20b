/** Computes what TiFlash needs for its data, its queries and the writes that it applies. */

import type { Component } from '../../results/resource';
import { largeDiskFormula } from '../reserve';
import { isDisaggregated } from '../subject';
import { diskSpaceOptions, type Work, type WorkSource, work, workOfParts } from '../work';
import { tiflashMeasures } from './queries';

/**
 * Returns TiFlash's works. If its data is in S3, Compute Nodes run the queries and Write Nodes apply the writes.
 * Otherwise each node does both.
 */
export function tiflashWorks(source: WorkSource): Work[] {
  const { sheet, subject } = source;
  const { cluster, plan, tiflashCopies, measuredOn } = subject;
  const isOnS3 = isDisaggregated(cluster);
  const [reader, writer]: [Component, Component] = isOnS3
    ? ['tiflash-compute', 'tiflash-write']
    : ['tiflash', 'tiflash'];
  const { count: measuredCount, cores: measuredCores } = measuredOn.tiflash;
  const typicalCores = sheet.value('tiflash_node_cores')?.mid ?? 1;
  const copies = tiflashCopies || 1;
  // An observed use is a share of each node's capacity. For the CPU, multiply it by the cores of all nodes. For other
  // resources, give each node a capacity of 1, and multiply by the number of nodes.
  const measuredWorks = tiflashMeasures.flatMap(([key, resource]) => {
    const use = plan?.observed[key]?.value;
    if (use === undefined) return [];
    return resource === 'cpu'
      ? work(source, reader, resource, use, {
          typicalCapacity: typicalCores,
          factor: (subject.shapes.tiflash.cpuCores && measuredCores) ?? measuredCount * typicalCores,
        })
      : work(source, reader, resource, use, { typicalCapacity: 1, factor: measuredCount });
  });
  const cpuWork = (component: Component, formula: string, options: Partial<Work> = {}) =>
    work(source, component, 'cpu', sheet.value(formula), {
      typicalCapacity: typicalCores,
      isCapacityAssumed: true,
      ...options,
    });
  const isMeasured = plan?.observed.tiflashCpu !== undefined;
  const queries = isMeasured ? [] : cpuWork(reader, 'tiflash_query_cores');
  // Without S3, the measured CPU use already includes the writes, so they add no work. With S3, the writes are
  // divided evenly, because the capacity model places no copies on Write Nodes.
  const writes =
    isMeasured && !isOnS3
      ? []
      : cpuWork(writer, 'tiflash_write_cores', {
          shareByCopies: tiflashCopies > 0 && !isOnS3 ? 1 : 0,
          copies,
        });
  // The cores that are needed only briefly, to finish queries within their deadline.
  const deadlineCores = sheet.value('tiflash_deadline_cores');
  return [
    // With S3, no disk has to hold the data, so there is no work for disk space.
    ...(isOnS3
      ? [...queries, ...writes]
      : [
          ...work(source, 'tiflash', 'disk-space', sheet.value('tiflash_storage'), {
            copies,
            ...diskSpaceOptions(source, 'tiflash_node_disk', largeDiskFormula(source.sheet)),
          }),
          ...workOfParts([...writes, ...queries], subject),
        ]),
    ...measuredWorks,
    ...cpuWork(reader, 'tiflash_deadline_cores', {
      limit: 1,
      isDeadline: true,
      amount: ({ end }) => deadlineCores?.[end] ?? 0,
    }),
  ];
}
