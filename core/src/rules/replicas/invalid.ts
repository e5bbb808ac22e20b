import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { resolve } from '../../base/text/tree/walk';
import { decodeInt, isNull } from '../../input/formats/tiup/decode';
import { exampleTopology } from '../example';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

const topology = (replicas: string) =>
  exampleTopology({ pdConfig: [`replication.max-replicas: ${replicas}`] });

export const invalidReplicas: Rule = {
  code: 'replicas/invalid',
  severity: 'error',
  onFragments: true,
  title: tr('max-replicas is not a valid number'),
  why: tr(
    '`max-replicas` is a whole number from 1. PD does not start with a string or a fraction, and never gets a leader with a negative number. It silently treats 0 as the default of 3 (a warning).',
  ),
  sources: ['tikv/pd: pkg/schedule/config/config.go, ReplicationConfig.Adjust'],
  example: { bad: topology('"3"'), good: topology('3') },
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
    ? [safeFix(messages.unquote, {}, [{ at: node, newText: node.text }])]
    : [];
}
