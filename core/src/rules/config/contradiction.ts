import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { refusalsOf } from './refusals';

export const contradiction: Rule = {
  code: 'config/contradiction',
  severity: 'error',
  onFragments: true,
  title: tr('Settings that a server does not take together'),
  check: (cluster, context) => refusalsOf('config/contradiction', cluster, context),
};
