import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import type { ScalarNode, YamlNode } from '../../base/text/tree/node';
import { asScalar, resolve } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isString } from '../../input/formats/tiup/decode';
import type { RuleContext } from '../context';
import { safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { findSetting, isTiUP } from '../settings';
import { isLabelKey } from './key-pattern';
import { levelsFix, likelyLevels } from './level-fixes';

export const locationLabelsShape: Rule = {
  code: 'labels/location-labels-shape',
  severity: 'error',
  onFragments: true,
  title: tr('location-labels is not a list of names'),
  check: function* (cluster, context) {
    for (const { pair } of findSetting(cluster, context, 'pd', 'replication.location-labels')) {
      const node = resolve(pair.value);
      if (node === undefined) continue;
      const found =
        node.kind === 'sequence'
          ? checkItems(cluster, node.items)
          : node.kind === 'map' || node.text !== ''
            ? [notAList(cluster, node, context.tikv)]
            : [];
      for (const one of found)
        yield one.fixes?.length
          ? one
          : { ...one, fixes: levelsFix(cluster, context, meantLevels(node, cluster, context)) };
    }
  },
};

const messages = {
  notAList: tr(
    'location-labels must be a list, coarse to fine: TiUP crashes on this, and PD does not start with it.',
  ),
  itemNotString: tr('A location label must be a string, so TiUP refuses {value}. Put it in quotes.'),
  itemNotScalar: tr('A location label must be a name, not a list or a map: TiUP refuses it.'),
  write: tr('Write it as a list: {levels}'),
  quote: tr('Put {value} in quotes'),
};

/** Returns the names in a value of any shape, or the likely levels if it has no valid ones. */
function meantLevels(node: YamlNode, cluster: Cluster, context: RuleContext): readonly string[] {
  const namesIn = (one: YamlNode | undefined): readonly string[] => {
    if (one?.kind === 'scalar') return levelNamesIn(one.text, context.tikv);
    if (one?.kind === 'map') return one.pairs.map(({ key }) => key.text);
    return one?.kind === 'sequence' ? one.items.flatMap((item) => namesIn(resolve(item))) : [];
  };
  const names = namesIn(node);
  return names.length > 0 && names.every(isLabelKey) ? names : likelyLevels(cluster, context);
}

function notAList(cluster: Cluster, node: YamlNode, tikv: readonly Instance[]): Violation {
  const scalar = asScalar(node);
  const isBlockScalar = scalar?.style === 'literal' || scalar?.style === 'folded';
  if (scalar === undefined || isBlockScalar || !isTiUP(cluster))
    return { at: node, template: messages.notAList };
  const names = levelNamesIn(scalar.text, tikv);
  if (!names.every(isLabelKey)) return { at: node, template: messages.notAList };
  const levels = `[${names.map(stringText).join(', ')}]`;
  return {
    at: scalar,
    template: messages.notAList,
    fixes: safeFix(messages.write, { levels }, [{ at: scalar, newText: levels }]),
  };
}

/**
 * Splits a string into level names: at commas or semicolons, or at spaces if it has neither. An invalid name is
 * replaced by the most similar label key that a store has.
 */
function levelNamesIn(text: string, tikv: readonly Instance[]): readonly string[] {
  const names = text.split(/[,，、;]/.test(text) ? /[,，、;]/ : /\s+/).map((name) => name.trim());
  const storeLabelKeys = new Set(tikv.flatMap((store) => store.labels.map(({ key }) => key)));
  return names
    .filter((name) => name !== '')
    .map((name) => (isLabelKey(name) ? name : (nearest(name, [...storeLabelKeys]) ?? name)));
}

function* checkItems(cluster: Cluster, items: readonly YamlNode[]): Generator<Violation> {
  for (const item of items) {
    const scalar = asScalar(item);
    if (scalar === undefined) yield { at: item, template: messages.itemNotScalar };
    else if (isTiUP(cluster) && !isString(scalar)) yield notAString(scalar);
  }
}

function notAString(scalar: ScalarNode): Violation {
  const value = scalar.block.text.slice(scalar.from, scalar.to);
  const fix = safeFix(messages.quote, { value }, [{ at: scalar, newText: JSON.stringify(value) }]);
  return { at: scalar, template: messages.itemNotString, args: { value }, fixes: value === '' ? [] : fix };
}
