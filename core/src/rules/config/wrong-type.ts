import type { Template } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import { needsDecimalPoint } from '../../input/config/pd-decoding';
import type { Setting } from '../../input/config/setting';
import { faultOf, isPlaceholder, isRust } from '../../input/config/value';
import type { ConfigType } from '../../input/schemas/config/catalogue';
import type { Rule, Violation } from '../rule';
import { eachValue, exampleWith, programName } from './judge';
import { typeFixes } from './value-fixes';

export const wrongType: Rule = {
  code: 'config/wrong-type',
  severity: 'error',
  onFragments: true,
  title: {
    en: 'A configuration value of another type than its key',
    'zh-cn': '配置值的类型与配置项不符',
  },
  why: {
    en: 'TiKV, PD, TiDB and TiProxy decode their files strictly: text instead of a number, a number \
instead of text, or one value instead of a list keeps the server from starting.',
    'zh-cn':
      'TiKV、PD、TiDB 和 TiProxy 严格解析配置文件：需要数字却写了文本、需要文本却写了数字，或需要列表却只写\
了一个值，都会使服务无法启动。',
  },
  sources: ['tikv/tikv: src/config/mod.rs, from_file', 'pingcap/tidb: pkg/config/config.go, Load'],
  example: {
    bad: exampleWith('v8.5.7', 'tikv:\n  raftstore.apply-pool-size: "4"'),
    good: exampleWith('v8.5.7', 'tikv:\n  raftstore.apply-pool-size: 4'),
  },
  check: eachValue((setting, config) => {
    const { entry, key } = setting;
    if (faultOf(entry, key, config) !== 'type')
      return isRust(config) ? wrongList(setting, config) : undefined;
    const wanted = needsDecimalPoint(key, config) ? withDecimalPoint : wantedOf(key.type, isRust(config));
    return {
      at: entry.value?.kind === 'scalar' && entry.value.to > entry.value.from ? entry.value : entry.pair.key,
      template: {
        en: `{program} wants ${wanted.en} for {key} and does not start with this value.`,
        'zh-cn': `{program} 的 {key} 需要${wanted['zh-cn']}，以此值无法启动。`,
      },
      args: { program: programName(config.component), key: entry.key },
      fixes: typeFixes(setting, config),
    };
  }),
};

const withDecimalPoint: Template = {
  en: 'a number with a decimal point and without quotes',
  'zh-cn': '带小数点、不加引号的数字',
};

/** Lists of a fixed shape. Source: TiKV, compression_type_level_serde and ReadableOffsetTime. */
function wrongList({ entry }: Setting, config: ConfigMap): Violation | undefined {
  const items = entry.value?.kind === 'sequence' ? entry.value.items.map(asScalar) : undefined;
  if (items === undefined || items.some((item) => item !== undefined && isPlaceholder(item)))
    return undefined;
  const args = { program: programName(config.component), key: entry.key, count: items.length };
  if (entry.key.endsWith('.compression-per-level') && items.length !== 7)
    return { at: entry.pair.key, template: lists.levels, args };
  if (entry.key !== 'raftstore.periodic-full-compact-start-times') return undefined;
  const at = items.find((item) => !/^(?:[01]?\d|2[0-3]):[0-5]?\d(?: .+)?$/.test(item?.text ?? ''));
  return at === undefined ? undefined : { at, template: lists.times, args };
}

const lists = {
  levels: {
    en: '{program} wants 7 items for {key}, one for each level, and does not start with {count}.',
    'zh-cn': '{program} 的 {key} 需要 7 项（每层一项），写 {count} 项时无法启动。',
  },
  times: {
    en: '{program} wants times such as "03:00" or "03:00 +0800" for {key} and does not start with this value.',
    'zh-cn': '{program} 的 {key} 需要 "03:00" 或 "03:00 +0800" 这样的时间，以此值无法启动。',
  },
};

function wantedOf(type: ConfigType, isTiKV: boolean): Template {
  switch (type) {
    case 'string':
    case 'enum':
      return { en: 'text (in quotes)', 'zh-cn': '文本（加引号）' };
    case 'int':
      return { en: 'an integer without a unit and without quotes', 'zh-cn': '不带单位、不加引号的整数' };
    case 'float':
    case 'int|float':
      return { en: 'a number without quotes', 'zh-cn': '不加引号的数字' };
    case 'bool':
      return { en: 'true or false', 'zh-cn': ' true 或 false' };
    case 'size':
      return { en: 'a size such as 64MiB', 'zh-cn': '大小，如 64MiB' };
    case 'duration':
      return { en: `a duration such as ${isTiKV ? '10s' : '30m'}`, 'zh-cn': '时长，如 10s' };
    case 'enum[]':
    case 'string[]':
    case 'int[]':
      return { en: 'a list', 'zh-cn': '列表' };
    case 'object':
      return { en: 'a map of keys and values', 'zh-cn': '键值映射' };
  }
}
