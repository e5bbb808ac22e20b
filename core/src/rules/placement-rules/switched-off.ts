import { tr } from '../../base/messages/message';
import { rulesOff } from '../placement-off';
import type { Rule } from '../rule';

export const rulesSwitchedOff: Rule = {
  code: 'placement-rules/switched-off',
  severity: 'error',
  title: tr('Rules while placement rules are off'),
  check: (cluster) => rulesOff(cluster, 'placement-rules'),
};
