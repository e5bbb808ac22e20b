import { tr } from '../../base/messages/message';
import { tooFewStores } from '../placement-room';
import type { Rule } from '../rule';

export const ruleTooFewStores: Rule = {
  code: 'placement-rules/too-few-stores',
  severity: 'error',
  title: tr('A rule needs more replicas than there are matching stores'),
  check: (cluster, context) => tooFewStores(cluster, context, 'placement-rules'),
};
