import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { resolve } from '../../base/text/tree/walk';
import { decodeInt, isNull } from '../../input/formats/tiup/decode';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

export const invalidReplicas: Rule = {
  code: 'replicas/invalid',
  severity: 'error',
  onFragments: true,
  title: tr('max-replicas is not a valid number'),
  check: function* (cluster, context) {
    for (const { pair } of findSetting(cluster, context, 'pd', 'replication.max-replicas')) {
      const node = resolve(pair.value);
      if (node === undefined || (node.kind === 'scalar' && (isNull(node) || node.template))) continue;
      if (node.kind !== 'scalar') {
        yield { at: node, template: messages.notNumber, args: { value: '…' } };
        continue;
      }
      const value = node.text.startsWith('-') || node.text.includes('.') ? undefined : decodeInt(node);
      if (value === 0) yield { at: node, template: messages.zero, severity: 'warning' };
      else if (node.style === 'plain' && /^-[1-9]\d*$/.test(node.text))
        yield { at: node, template: messages.negative, args: { value: node.text } };
      else if (value === undefined) {
        yield { at: node, template: messages.notNumber, args: { value: node.text }, fixes: unquoted(node) };
      }
    }
  },
};

const messages = {
  zero: tr('max-replicas 0 means PD’s default, 3. Write the number that you want.'),
  notNumber: tr('max-replicas must be a whole number from 1, not {value}: PD does not start.'),
  negative: tr(
    'max-replicas must be a whole number from 1, not {value}: PD cannot make its default placement rule, and never gets a leader.',
  ),
  unquote: tr('Write the number without quotes'),
};

function unquoted(node: ScalarNode) {
  const quoted = node.style === 'single' || node.style === 'double';
  return quoted && /^[1-9][0-9]*$/.test(node.text)
    ? safeFix(messages.unquote, {}, [{ at: node, newText: node.text }])
    : [];
}
