import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import type { ScalarNode } from '../../base/text/tree/node';
import { asScalar, asSequence } from '../../base/text/tree/walk';
import { pdReactionToWord } from '../../input/config/pd-words';
import { faultOf, isPlaceholder, isRust, resolved } from '../../input/config/value';
import { allowedWords } from '../../input/schemas/config/catalogue';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { byVersion, eachValue, programName } from './judge';

export const notInEnum: Rule = {
  code: 'config/not-in-enum',
  severity: 'error',
  onFragments: true,
  title: tr('A value that is none of those allowed'),
  check: eachValue(({ entry, key }, config) => {
    const words = allowedWords(key, config.version);
    const isWrong = (item: ScalarNode | undefined) =>
      item !== undefined && !isOneOf(item.text, key.key, words ?? [], config);
    const items = isRust(config) ? asSequence(entry.value)?.items : undefined;
    const value = key.type.endsWith('[]') ? items?.map(asScalar).find(isWrong) : entry.value;
    if (words === undefined || value?.kind !== 'scalar' || isPlaceholder(value)) return undefined;
    const isPd = config.component === 'pd';
    if (isPd && (faultOf(entry, key, config) !== undefined || resolved(value, config).type === 'null'))
      return undefined;
    const inPd = isPd ? pdReactionToWord(key.key, value.text, words, config.version) : undefined;
    const isAllowed = value.text === '' || !isWrong(value);
    if (isAllowed && inPd === undefined) return undefined;
    const allowed = words.filter((each) => each !== '');
    const meant = allowed.find((word) => word === synonyms.get(value.text)) ?? nearest(value.text, allowed);
    const since = key.wordSince(value.text);
    const severity = isRust(config) || inPd !== undefined ? 'error' : 'warning';
    return {
      at: value,
      template:
        inPd !== undefined && since === undefined
          ? consequences[inPd]
          : since === undefined
            ? tr('{program} accepts only {allowed} for {key}.')
            : tr('{program} {version} accepts only {allowed} for {key}: {value} came with {since}.'),
      args: {
        program: programName(config.component),
        key: entry.key,
        allowed: allowed.join(', '),
        version: config.version,
        value: value.text,
        since: since ?? '',
      },
      severity: since === undefined ? severity : byVersion(config, severity),
      fixes:
        meant === undefined
          ? []
          : safeFix(tr('Change it to {meant}'), { meant }, [...replaceScalar(value, meant)]),
    };
  }),
};

const synonyms = new Map([
  ['none', 'no'],
  ['warning', 'warn'],
]);

const consequences = {
  refuses: tr('{program} accepts only {allowed} for {key}, and refuses to start with “{value}”.'),
  crashes: tr(
    '{program} accepts only {allowed} for {key}. {version} starts with “{value}”, and crashes when it uses it.',
  ),
};

/** The keys whose values TiKV reads in any case (`to_lowercase` in components/engine_rocks/src/config.rs, log_wrappers). */
const anyCase =
  /\.(?:compression-per-level|bottommost-level-compression|data-encryption-method|checksum|prepopulate-block-cache|redact-info-log)$/;

/** Further names of log levels that are accepted for every component, in any case. */
const levels = ['trace', 'warning', 'critical', 'fatal', 'panic', 'dpanic', 'off', 'notice'];

function isOneOf(
  text: string,
  key: string,
  allowed: readonly string[],
  config: Parameters<typeof isRust>[0],
): boolean {
  const isLevel = /level$/.test(key);
  if (isLevel && levels.includes(text.toLowerCase())) return true;
  if (isRust(config) && !isLevel && !anyCase.test(key)) return allowed.includes(text);
  return allowed.some((each) => each.toLowerCase() === text.toLowerCase());
}
