import { tr } from '../../base/messages/message';
import { refusalsOf } from '../config/refusals';
import type { Rule } from '../rule';

export const usageLimit: Rule = {
  code: 'resources/usage-limit',
  severity: 'error',
  title: tr('memory-usage-limit does not fit the cache or the memory'),
  onFragments: true,
  // The model of TiKV's start-up validation does the checking. This rule reports the errors tagged with its code.
  check: (cluster, context) => refusalsOf('resources/usage-limit', cluster, context),
};
