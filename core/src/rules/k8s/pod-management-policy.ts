import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { podSettingValues } from './pod-sets';

export const podManagementPolicy: Rule = {
  code: 'k8s/pod-management-policy',
  severity: 'information',
  title: tr('Pods that start one after the other'),
  onFragments: true,
  check: function* (cluster) {
    for (const at of podSettingValues(cluster, 'podManagementPolicy')) {
      if (at.text !== 'OrderedReady') continue;
      yield {
        at,
        template: tr(
          'With “OrderedReady”, a Pod that is not ready blocks the start of all later Pods. After a full outage, that can be all of them. Use “Parallel”.',
        ),
        topic: 'k8s/pod-management-policy',
      };
    }
  },
};
