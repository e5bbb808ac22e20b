import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { refusalsOf } from './refusals';

/**
 * Reports settings that TiKV or PD refuses at start-up. Each modelled start-up check names the rule that reports it.
 */
export const contradiction: Rule = {
  code: 'config/contradiction',
  severity: 'error',
  onFragments: true,
  title: tr('Settings that a server does not take together'),
  check: (cluster, context) => refusalsOf('config/contradiction', cluster, context),
};
