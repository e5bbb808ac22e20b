import { nearest } from '../../base/findings/nearest';
import { stringText } from '../../base/text/edit/render';
import type { ScalarNode, YamlNode } from '../../base/text/tree/node';
import { asScalar, resolve } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isString } from '../../input/formats/tiup/decode';
import { byZoneAndHost, exampleTopology, grid } from '../example';
import { safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { findSetting, isTiUP } from '../settings';
import { isLabelKey } from './key-pattern';

const topology = (levels: string) =>
  exampleTopology({ pdConfig: [`replication.location-labels: ${levels}`], tikv: grid(byZoneAndHost) });

export const locationLabelsShape: Rule = {
  code: 'labels/location-labels-shape',
  severity: 'error',
  onFragments: true,
  title: { en: 'location-labels is not a list of names', 'zh-cn': 'location-labels 不是名称列表' },
  why: {
    en: '`location-labels` is a list of strings. TiUP crashes on one string with commas (`zone,host`) and \
refuses items that are not strings, and PD does not start with either in its file. Only pd-ctl accepts the \
form with commas.',
    'zh-cn':
      '`location-labels` 是字符串列表。写成逗号分隔的字符串（`zone,host`）会使 TiUP 崩溃，非字符串的列表项\
会被 TiUP 拒绝；配置文件中的这两种写法也会使 PD 无法启动。只有 pd-ctl 接受逗号形式。',
  },
  sources: [
    'pingcap/tiup: pkg/cluster/spec/spec.go, LocationLabels',
    'tikv/pd: pkg/utils/typeutil, StringSlice (JSON alone takes a string)',
  ],
  example: { bad: topology('"zone,host"'), good: topology('[zone, host]') },
  check: function* (cluster, context) {
    for (const { pair } of findSetting(cluster, context, 'pd', 'replication.location-labels')) {
      const node = resolve(pair.value);
      if (node === undefined) continue;
      if (node.kind === 'sequence') yield* checkItems(cluster, node.items);
      else if (node.kind === 'map' || node.text !== '') yield notAList(cluster, node, context.tikv);
    }
  },
};

const messages = {
  list: {
    en: 'location-labels must be a list, coarse to fine: TiUP crashes on this, and PD does not start with it.',
    'zh-cn': 'location-labels 应为从粗到细的列表：TiUP 会因此崩溃，PD 也无法启动。',
  },
  item: {
    en: 'A location label must be a string, and {value} is none: TiUP refuses it. Put it in quotes.',
    'zh-cn': 'location-labels 的每一项都应为字符串，{value} 不是字符串，TiUP 会拒绝。请加引号。',
  },
  itemShape: {
    en: 'A location label must be a name, not a list or a map: TiUP refuses it.',
    'zh-cn': 'location-labels 的每一项都应为名称，不能是列表或映射，TiUP 会拒绝。',
  },
  write: { en: 'Write it as a list: {levels}', 'zh-cn': '改为列表：{levels}' },
  quote: { en: 'Put {value} in quotes', 'zh-cn': '为 {value} 加引号' },
};

function notAList(cluster: Cluster, node: YamlNode, tikv: readonly Instance[]): Violation {
  const scalar = asScalar(node);
  const block = scalar?.style === 'literal' || scalar?.style === 'folded';
  if (scalar === undefined || block || !isTiUP(cluster)) return { at: node, template: messages.list };
  const names = namesIn(scalar.text, tikv);
  if (!names.every(isLabelKey)) return { at: node, template: messages.list };
  const levels = `[${names.map(stringText).join(', ')}]`;
  return {
    at: scalar,
    template: messages.list,
    fixes: [safeFix(messages.write, { levels }, [{ at: scalar, newText: levels }])],
  };
}

/** The names in a text, as the stores write them. A blank divides them only where no comma does. */
function namesIn(text: string, tikv: readonly Instance[]): readonly string[] {
  const names = text.split(/[,，、;]/.test(text) ? /[,，、;]/ : /\s+/).map((name) => name.trim());
  const carried = new Set(tikv.flatMap((store) => store.labels.map(({ key }) => key)));
  return names
    .filter((name) => name !== '')
    .map((name) => (isLabelKey(name) ? name : (nearest(name, [...carried]) ?? name)));
}

function* checkItems(cluster: Cluster, items: readonly YamlNode[]): Generator<Violation> {
  for (const item of items) {
    const scalar = asScalar(item);
    if (scalar === undefined) yield { at: item, template: messages.itemShape };
    else if (isTiUP(cluster) && !isString(scalar)) yield notAString(scalar);
  }
}

function notAString(scalar: ScalarNode): Violation {
  const value = scalar.block.text.slice(scalar.from, scalar.to);
  const fix = safeFix(messages.quote, { value }, [{ at: scalar, newText: JSON.stringify(value) }]);
  return { at: scalar, template: messages.item, args: { value }, fixes: value === '' ? [] : [fix] };
}
