import { type Template, tr, trAs } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import { needsDecimalPoint } from '../../input/config/pd-decoding';
import type { Setting } from '../../input/config/setting';
import { faultOf, isPlaceholder, isRust } from '../../input/config/value';
import type { ConfigType } from '../../input/schemas/config/catalogue';
import type { Rule, Violation } from '../rule';
import { refusalsOf } from './refusals';
import { eachValue, programName } from './setting-checks';
import { typeFixes } from './value-fixes';

/**
 * Reports values of the wrong type. The Rust programs, TiKV and TiFlash's learner, also need some lists in a fixed
 * shape.
 */
export const wrongType: Rule = {
  code: 'config/wrong-type',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration value of another type than its key'),
  check: (cluster, context) => [
    ...checkTypes(cluster, context),
    ...refusalsOf('config/wrong-type', cluster, context),
  ],
};

const checkTypes = eachValue((setting, config) => {
  const { entry, key } = setting;
  if (faultOf(entry, key, config) !== 'type') return isRust(config) ? wrongList(setting, config) : undefined;
  const wanted = needsDecimalPoint(key, config) ? decimalNumberText : describeType(key.type, isRust(config));
  return {
    at: entry.value?.kind === 'scalar' && entry.value.to > entry.value.from ? entry.value : entry.pair.key,
    template: tr('{program} wants {wanted} for {key} and does not start with this value.', { wanted }),
    args: { program: programName(config.component), key: entry.key },
    fixes: typeFixes(setting, config),
  };
});

const decimalNumberText = tr('a number with a decimal point and without quotes');

/** Checks the lists that have a fixed shape. Source: TiKV, compression_type_level_serde and ReadableOffsetTime. */
function wrongList({ entry }: Setting, config: ConfigMap): Violation | undefined {
  const items = entry.value?.kind === 'sequence' ? entry.value.items.map(asScalar) : undefined;
  if (items === undefined || items.some((item) => item !== undefined && isPlaceholder(item)))
    return undefined;
  const args = { program: programName(config.component), key: entry.key, count: items.length };
  if (entry.key.endsWith('.compression-per-level') && items.length !== 7)
    return { at: entry.pair.key, template: listMessages.levels, args };
  if (entry.key !== 'raftstore.periodic-full-compact-start-times') return undefined;
  const invalidTime = items.find((item) => !/^(?:[01]?\d|2[0-3]):[0-5]?\d(?: .+)?$/.test(item?.text ?? ''));
  return invalidTime === undefined ? undefined : { at: invalidTime, template: listMessages.times, args };
}

const listMessages = {
  levels: tr('{program} wants 7 items for {key}, one for each level, and does not start with {count}.'),
  times: tr(
    '{program} wants times such as "03:00" or "03:00 +0800" for {key} and does not start with this value.',
  ),
};

/** Returns the words for a type in the message. */
function describeType(type: ConfigType, isRustProgram: boolean): Template {
  switch (type) {
    case 'string':
    case 'enum':
      return tr('text (in quotes)');
    case 'int':
      return tr('an integer without a unit and without quotes');
    case 'float':
    case 'int|float':
      return tr('a number without quotes');
    case 'bool':
      return trAs('after a verb', 'true or false');
    case 'size':
      return tr('a size such as 64MiB');
    case 'duration':
      return isRustProgram ? tr('a duration such as 10s') : tr('a duration such as 30m');
    case 'enum[]':
    case 'string[]':
    case 'int[]':
      return tr('a list');
    case 'object':
      return tr('a map of keys and values');
  }
}
