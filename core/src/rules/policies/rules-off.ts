import { tr } from '../../base/messages/message';
import { rulesOff } from '../placement-off';
import type { Rule } from '../rule';

export const policyRulesOff: Rule = {
  code: 'policies/rules-off',
  severity: 'error',
  title: tr('Policies while placement rules are off'),
  check: (cluster) => rulesOff(cluster, 'policies'),
};
