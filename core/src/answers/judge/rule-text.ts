/** Describes placement rules in words. */

import { type Message, message, tr } from '../../base/messages/message';
import type { PdRule } from '../../engines/placement/model/rule';

const messages = {
  one: tr('1 {role} on {stores}{apart}'),
  several: tr('{count} {role}s on {stores}{apart}'),
  anywhere: tr('any TiKV store'),
  matching: tr('stores with {constraints}'),
  spreadBy: tr(', spread by {labels}'),
  empty: tr(''),
};

/** Describes a rule, such as `2 followers on stores with zone=z2|z3, spread by host`. */
export function ruleWords({ role, count, labelConstraints, locationLabels }: PdRule): Message {
  const constraints = labelConstraints.map(
    ({ key, op, values }) => `${op === 'in' ? '' : '!'}${key}=${values.join('|')}`,
  );
  const labels = locationLabels.join(', ');
  return message(count === 1 ? messages.one : messages.several, {
    count,
    role,
    stores:
      constraints.length === 0
        ? message(messages.anywhere)
        : message(messages.matching, { constraints: constraints.join(' ') }),
    apart: labels === '' || count < 2 ? message(messages.empty) : message(messages.spreadBy, { labels }),
  });
}
