import { tr } from '../../base/messages/message';
import { tooFewStores } from '../placement-room';
import type { Rule } from '../rule';

export const policyTooFewStores: Rule = {
  code: 'policies/too-few-stores',
  severity: 'error',
  title: tr('A policy needs more replicas than there are matching stores'),
  check: (cluster, context) => tooFewStores(cluster, context, 'policies'),
};
