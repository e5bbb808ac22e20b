import { tr } from '../../base/messages/message';
import { unknownLabels } from '../placement-labels';
import type { Rule } from '../rule';

export const policyUnknownLabel: Rule = {
  code: 'policies/unknown-label',
  severity: 'error',
  title: tr('A policy for labels that no store has'),
  check: (cluster, context) => unknownLabels(cluster, context, 'policies'),
};
