import type { Edit } from '../../base/findings/finding';
import type { Label } from '../../input/cluster/cluster';
import { exampleTopology, grid } from '../example';
import { relatedAll, safeFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

const topology = (first: string) =>
  exampleTopology({ levels: 'rack', tikv: grid((n) => `rack: ${n === 1 ? first : `r${n}`}`) });

export const valueNotString: Rule = {
  code: 'labels/value-not-string',
  severity: 'error',
  onFragments: true,
  title: { en: 'A label value that is not a string', 'zh-cn': '标签值不是字符串' },
  why: {
    en: 'Without quotes `30`, `01` or `true` are numbers and booleans. TiUP refuses them as labels, and \
TiKV could not read them: its labels are strings.',
    'zh-cn':
      '不加引号的 `30`、`01`、`true` 是数字或布尔值。TiUP 会拒绝这样的标签，TiKV 也无法读取，因为标签值必须\
是字符串。',
  },
  sources: ['pingcap/tiup: pkg/cluster/spec/tikv.go, Labels', 'tikv/tikv: src/server/config.rs, labels'],
  example: { bad: topology('01'), good: topology('"01"') },
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const labels: Label[] = [];
    for (const store of [...context.tikv, ...context.ofRole('tiflash')]) {
      for (const label of store.labels) if (label.notString && label.value !== '') labels.push(label);
    }
    const [first, ...others] = labels;
    if (first === undefined) return;
    yield {
      at: first.valueAt,
      template: messages.message,
      args: { key: first.key, value: first.value, count: labels.length },
      related: relatedAll(others, (label) => label.valueAt, messages.more),
      fixes: [safeFix(messages.quote, { count: labels.length }, labels.map(quote))],
    };
  },
};

const messages = {
  message: {
    en: 'The value {value} of label {key} is not a string here, and TiUP refuses it. Put it in quotes: \
"{value}".',
    'zh-cn': '标签 {key} 的值 {value} 在此不是字符串，TiUP 会拒绝。请加引号："{value}"。',
  },
  more: { en: 'No string either.', 'zh-cn': '同样不是字符串。' },
  quote: { en: 'Put label values in quotes ({count})', 'zh-cn': '为标签值加引号（{count} 处）' },
};

/** The text as written: `01` is not to become `1`. */
function quote(label: Label): Edit {
  const { block, from, to } = label.valueAt;
  return { at: label.valueAt, newText: JSON.stringify(block.text.slice(from, to)) };
}
