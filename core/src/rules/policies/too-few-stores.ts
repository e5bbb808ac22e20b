import { tr } from '../../base/messages/message';
import { tooFewStores } from '../placement-room';
import type { Rule } from '../rule';

export const policyTooFewStores: Rule = {
  code: 'policies/too-few-stores',
  severity: 'error',
  title: tr('A policy for more replicas than stores fit'),
  check: (cluster, context) => tooFewStores(cluster, context, 'policies'),
};
