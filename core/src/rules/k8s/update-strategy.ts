import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { tidbCluster } from './example';
import { settingPlaces } from './pod-sets';

export const updateStrategy: Rule = {
  code: 'k8s/update-strategy',
  severity: 'information',
  title: tr('Pods that are only renewed by hand'),
  why: tr(
    'With `OnDelete` a new version or configuration reaches a Pod only when you delete it. TiDB Operator then does not order the restarts: it does not wait for one Pod to be healthy before the next, and it does not move leaders away first, so each restart causes an election for all leaders there.',
  ),
  sources: ['https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-a-tidb-cluster'],
  example: {
    bad: tidbCluster({ spec: 'statefulSetUpdateStrategy: OnDelete' }),
    good: tidbCluster({ spec: 'statefulSetUpdateStrategy: RollingUpdate' }),
  },
  onFragments: true,
  check: function* (cluster) {
    for (const at of settingPlaces(cluster, 'statefulSetUpdateStrategy')) {
      if (at.text !== 'OnDelete') continue;
      yield {
        at,
        template: tr(
          'With “OnDelete” no change reaches a Pod before you delete it, and TiDB Operator neither orders the restarts nor moves leaders away first. Use “RollingUpdate” unless you do both by hand.',
        ),
        topic: 'k8s/update-strategy',
      };
    }
  },
};
