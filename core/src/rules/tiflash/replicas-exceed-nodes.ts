import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const replicasExceedNodes: Rule = {
  code: 'tiflash/replicas-exceed-nodes',
  severity: 'error',
  title: tr('More TiFlash replicas than TiFlash nodes'),
  check: function* (cluster, { plan, ofRole }) {
    const nodes = ofRole('tiflash').filter(({ tiflashMode }) => tiflashMode !== 'compute').length;
    for (const { name, tiflash } of plan?.workload.tables ?? []) {
      if (tiflash?.at === undefined || tiflash.value <= nodes) continue;
      yield {
        at: nodes === 0 ? sectionKey(cluster, 'tikv') : sectionKey(cluster, 'tiflash'),
        template: tr(
          'The plan has {wanted} TiFlash replicas of {table}, but there are {nodes} TiFlash nodes.',
        ),
        args: { wanted: tiflash.value, table: name?.value ?? '–', nodes },
        related: [related(tiflash.at, tr('The planned replicas.'))],
      };
    }
  },
};
