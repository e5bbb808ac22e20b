/** Computes what TiFlash needs for its data, its queries and the writes that it applies. */

import { sum } from '../../../base/collections/sum';
import type { Component } from '../../results/resource';
import { instancesOf } from '../components';
import { coresOf } from '../core-pools';
import { isDisaggregated } from '../subject';
import { diskSpace, type Source, type Work, work, workOfParts } from '../work';
import { tiflashMeasures } from './queries';

/** Returns the works of the coupled nodes, or with S3 those of the Write Nodes and the Compute Nodes. */
export function tiflashWorks(source: Source): Work[] {
  const { sheet, subject } = source;
  const { cluster, plan, tiflashCopies, observedOn } = subject;
  const isOnS3 = isDisaggregated(cluster);
  const [reader, writer]: [Component, Component] = isOnS3
    ? ['tiflash-compute', 'tiflash-write']
    : ['tiflash', 'tiflash'];
  const nodes = instancesOf(observedOn?.cluster ?? cluster, reader);
  const cores = sheet.value('tiflash_node_cores')?.mid ?? 1;
  const copies = tiflashCopies || 1;
  const measured = tiflashMeasures.flatMap(([key, resource]) => {
    const use = plan?.observed[key]?.value;
    if (use === undefined) return [];
    return resource === 'cpu'
      ? work(source, reader, resource, use, {
          usual: cores,
          factor: sum(coresOf(nodes).map((own) => own ?? cores)),
        })
      : work(source, reader, resource, use, { usual: 1, factor: nodes.length });
  });
  const cpu = (component: Component, formula: string, rest: Partial<Work> = {}) =>
    work(source, component, 'cpu', sheet.value(formula), { usual: cores, isUsualAssumed: true, ...rest });
  const isMeasured = plan?.observed.tiflashCpu !== undefined;
  const queries = isMeasured ? [] : cpu(reader, 'tiflash_query_cores');
  // The measured use of a coupled node includes its writes. Write Nodes have no copies in the fleet, so they share evenly.
  const writes =
    isMeasured && !isOnS3
      ? []
      : cpu(writer, 'tiflash_write_cores', { copied: tiflashCopies > 0 && !isOnS3 ? 1 : 0, copies });
  const deadline = sheet.value('tiflash_deadline_cores');
  return [
    // With S3, no disk has to hold the data.
    ...(isOnS3
      ? [...queries, ...writes]
      : [
          ...work(source, 'tiflash', 'disk-space', sheet.value('tiflash_storage'), {
            copies,
            ...diskSpace(source, 'tiflash_node_disk'),
          }),
          ...workOfParts([...writes, ...queries], subject),
        ]),
    ...measured,
    ...cpu(reader, 'tiflash_deadline_cores', {
      limit: 1,
      isDeadline: true,
      amount: ({ end }) => deadline?.[end] ?? 0,
    }),
  ];
}
