import { tr } from '../../base/messages/message';
import { unknownLabels } from '../placement-labels';
import type { Rule } from '../rule';

export const ruleUnknownLabel: Rule = {
  code: 'placement-rules/unknown-label',
  severity: 'error',
  title: tr('A rule for labels that no store has'),
  check: (cluster, context) => unknownLabels(cluster, context, 'placement-rules'),
};
