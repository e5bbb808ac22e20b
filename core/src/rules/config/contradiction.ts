import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { refusalsOf } from './refusals';

/**
 * Reports combinations of settings that TiKV, PD or TiDB refuses at start-up. `refusalsOf` models the start-up checks, and
 * returns the failures that belong to this rule.
 */
export const contradiction: Rule = {
  code: 'config/contradiction',
  severity: 'error',
  onFragments: true,
  title: tr('Settings that a server does not accept together'),
  check: (cluster, context) => refusalsOf('config/contradiction', cluster, context),
};
