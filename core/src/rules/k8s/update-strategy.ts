import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { podSettingValues } from './pod-sets';

export const updateStrategy: Rule = {
  code: 'k8s/update-strategy',
  severity: 'information',
  title: tr('Pods that are only updated by hand'),
  onFragments: true,
  check: function* (cluster) {
    for (const at of podSettingValues(cluster, 'statefulSetUpdateStrategy')) {
      if (at.text !== 'OnDelete') continue;
      yield {
        at,
        template: tr(
          'With “OnDelete” no change reaches a Pod before you delete it, and TiDB Operator neither restarts the Pods in sequence nor moves leaders away first. Use “RollingUpdate” unless you do both by hand.',
        ),
        topic: 'k8s/update-strategy',
      };
    }
  },
};
