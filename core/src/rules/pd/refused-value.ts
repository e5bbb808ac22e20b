import { tr } from '../../base/messages/message';
import { refusedValueCode } from '../../input/config/validation/pd';
import { refusalsOf } from '../config/refusals';
import type { Rule } from '../rule';

/** Reports the failures of PD's start-up validation that have this rule's code. */
export const refusedValue: Rule = {
  code: refusedValueCode,
  severity: 'error',
  onFragments: true,
  title: tr('A value that PD does not start with'),
  check: (cluster, context) => refusalsOf(refusedValueCode, cluster, context),
};
