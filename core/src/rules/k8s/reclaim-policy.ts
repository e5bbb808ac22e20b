import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { podSettingValues } from './pod-sets';

export const reclaimPolicy: Rule = {
  code: 'k8s/reclaim-policy',
  severity: 'information',
  title: tr('Volumes are deleted with their claims'),
  onFragments: true,
  check: function* (cluster) {
    for (const at of podSettingValues(cluster, 'pvReclaimPolicy')) {
      if (at.text !== 'Delete') continue;
      yield {
        at,
        template: tr(
          'With “Delete” the data is lost for good as soon as a claim is deleted. Use “Retain” if the data matters.',
        ),
        topic: 'k8s/reclaim-policy',
        fixes: choiceFix(tr('Keep the volumes: Retain'), {}, replaceScalar(at, 'Retain')),
      };
    }
  },
};
