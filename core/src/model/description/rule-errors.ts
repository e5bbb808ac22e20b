/** The reasons for which PD refuses placement rules, as text for messages. */
import { type Template, tr } from '../../base/messages/message';
import type { RuleErrorCode } from '../../engines/placement/rules/rule-error';

export const ruleErrors: Readonly<Record<RuleErrorCode, Template>> = {
  hex: tr('a key is not hexadecimal'),
  'end-before-start': tr('a range ends before it starts'),
  'key-not-encoded': tr('a key is not encoded as TiKV does'),
  'group-mismatch': tr('a rule has another group than its bundle'),
  'group-empty': tr('a rule has no group'),
  'id-empty': tr('a rule has no id'),
  role: tr('a role is unknown'),
  count: tr('a count is below 1'),
  'many-leaders': tr('a rule asks for more than one leader'),
  'many-witnesses': tr('a rule asks for too many witnesses'),
  operator: tr('the operator of a constraint is unknown'),
  'witness-on-tiflash': tr('a witness cannot be on TiFlash'),
  'matches-no-store': tr('a rule matches no store'),
  'no-rule-left': tr('no rule would be left'),
  'range-without-rule': tr('a range would have no rule'),
  'range-many-leaders': tr('a range would have more than one leader'),
  'range-without-voter': tr('a range would have no voter'),
  pattern: tr('a pattern cannot be read'),
};
