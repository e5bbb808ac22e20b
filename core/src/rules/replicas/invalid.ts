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
  title: { en: 'max-replicas is not a valid number', 'zh-cn': 'max-replicas 不是有效的数量' },
  why: {
    en: '`max-replicas` is a whole number from 1. PD does not start with a string or a fraction, and never gets a \
leader with a negative number. It silently treats 0 as the default of 3 (a warning).',
    'zh-cn':
      '`max-replicas` 应为不小于 1 的整数。字符串或小数会使 PD 无法启动，负数会使其始终无法选出 leader；0 会被 PD 悄悄当作默认值 3（\
警告）。',
  },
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
  zero: {
    en: 'max-replicas 0 means PD’s default, 3. Write the number that you want.',
    'zh-cn': 'max-replicas 为 0 时，PD 会使用默认值 3。请写出需要的副本数。',
  },
  notNumber: {
    en: 'max-replicas must be a whole number from 1, not {value}: PD does not start.',
    'zh-cn': 'max-replicas 应为不小于 1 的整数，{value} 无效，PD 无法启动。',
  },
  negative: {
    en: 'max-replicas must be a whole number from 1, not {value}: PD cannot make its default placement rule, and never gets a leader.',
    'zh-cn': 'max-replicas 应为不小于 1 的整数，{value} 无效：PD 无法生成默认放置规则，始终无法选出 leader。',
  },
  unquote: { en: 'Write the number without quotes', 'zh-cn': '去掉引号' },
};

function unquoted(node: ScalarNode) {
  const quoted = node.style === 'single' || node.style === 'double';
  return quoted && /^[1-9][0-9]*$/.test(node.text)
    ? [safeFix(messages.unquote, {}, [{ at: node, newText: node.text }])]
    : [];
}
