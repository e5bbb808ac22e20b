/** Reports a `max-replicas` that is not a whole number of at least 1. */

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
      const yamlNode = resolve(pair.value);
      if (yamlNode === undefined || (yamlNode.kind === 'scalar' && (isNull(yamlNode) || yamlNode.template)))
        continue;
      if (yamlNode.kind !== 'scalar') {
        yield { at: yamlNode, template: messages.notNumber, args: { value: '…' } };
        continue;
      }
      const replicas =
        yamlNode.text.startsWith('-') || yamlNode.text.includes('.') ? undefined : decodeInt(yamlNode);
      if (replicas === 0) yield { at: yamlNode, template: messages.zero, severity: 'warning' };
      else if (yamlNode.style === 'plain' && /^-[1-9]\d*$/.test(yamlNode.text))
        yield { at: yamlNode, template: messages.negative, args: { value: yamlNode.text } };
      else if (replicas === undefined) {
        yield {
          at: yamlNode,
          template: messages.notNumber,
          args: { value: yamlNode.text },
          fixes: unquoteFix(yamlNode),
        };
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

/** Returns a fix that removes the quotes around a valid number. */
function unquoteFix(node: ScalarNode) {
  const isQuoted = node.style === 'single' || node.style === 'double';
  return isQuoted && /^[1-9][0-9]*$/.test(node.text)
    ? safeFix(messages.unquote, {}, [{ at: node, newText: node.text }])
    : [];
}
