import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import type { ScalarNode } from '../../base/text/tree/node';
import { asScalar, asSequence } from '../../base/text/tree/walk';
import { pdReactionToWord } from '../../input/config/pd-words';
import { tidbRefusesWord } from '../../input/config/tidb-decoding';
import { decodeConfigScalar, faultOf, isPlaceholder, isRust } from '../../input/config/value';
import { allowedWords } from '../../input/schemas/config/catalogue';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { eachValue, loweredIfVersionGuessed, programName } from './setting-checks';

/** Reports a value that is not among the words that its key allows, and suggests the nearest allowed word. */
export const notInEnum: Rule = {
  code: 'config/not-in-enum',
  severity: 'error',
  onFragments: true,
  title: tr('A setting with a value that is not allowed'),
  check: eachValue(({ entry, key }, config) => {
    const words = allowedWords(key, config.version);
    const isTidb = config.component === 'tidb';
    const isRefusedByTidb = ({ text }: ScalarNode) =>
      isTidb && tidbRefusesWord(key.key, text, words ?? [], config.version);
    const isWrong = (item: ScalarNode | undefined) =>
      item !== undefined &&
      (isRefusedByTidb(item) || !isAllowedWord(item.text, key.key, words ?? [], config));
    // The items of a list are checked only for TiDB and the Rust programs: TiKV and TiFlash's learner.
    const items = isRust(config) || isTidb ? asSequence(entry.value)?.items : undefined;
    const value = key.type.endsWith('[]') ? items?.map(asScalar).find(isWrong) : entry.value;
    if (words === undefined || value?.kind !== 'scalar' || isPlaceholder(value)) return undefined;
    const isPd = config.component === 'pd';
    // Other rules report a value of the wrong type in PD and TiDB, and null leaves the key unset.
    if (
      (isPd || isTidb) &&
      (faultOf(entry, key, config) !== undefined || decodeConfigScalar(value, config).type === 'null')
    )
      return undefined;
    // PD and TiDB are stricter about some keys: they refuse to start, or PD crashes later.
    const tidbReaction = isRefusedByTidb(value) ? 'refuses' : undefined;
    const reaction = isPd ? pdReactionToWord(key.key, value.text, words, config.version) : tidbReaction;
    const isAllowed = value.text === '' || !isWrong(value);
    if (isAllowed && reaction === undefined) return undefined;
    const allowed = words.filter((word) => word !== '');
    const meant = allowed.find((word) => word === synonyms.get(value.text)) ?? nearest(value.text, allowed);
    const firstVersionWithValue = key.wordSince(value.text);
    const severity = isRust(config) || reaction !== undefined ? 'error' : 'warning';
    return {
      at: value,
      template:
        reaction !== undefined && firstVersionWithValue === undefined
          ? messagesByReaction[reaction]
          : firstVersionWithValue === undefined
            ? tr('{program} accepts only {allowed} for {key}.')
            : tr('{program} {version} accepts only {allowed} for {key}: {value} came with {since}.'),
      args: {
        program: programName(config.component),
        key: entry.key,
        allowed: allowed.join(', '),
        version: config.version,
        value: value.text,
        since: firstVersionWithValue ?? '',
      },
      severity: firstVersionWithValue === undefined ? severity : loweredIfVersionGuessed(config, severity),
      fixes:
        meant === undefined
          ? []
          : safeFix(tr('Change it to {meant}'), { meant }, [...replaceScalar(value, meant)]),
    };
  }),
};

/** Maps common mistakes to the intended word. Their spelling is too different for `nearest` to find it. */
const synonyms = new Map([
  ['none', 'no'],
  ['warning', 'warn'],
]);

const messagesByReaction = {
  refuses: tr('{program} accepts only {allowed} for {key}, and refuses to start with “{value}”.'),
  crashes: tr(
    '{program} accepts only {allowed} for {key}. {version} starts with “{value}”, and crashes when it uses it.',
  ),
};

/**
 * The keys whose values TiKV reads without regard to case. Source: TiKV, `to_lowercase` in
 * components/engine_rocks/src/config.rs and in log_wrappers.
 */
const caseInsensitiveKeys =
  /\.(?:compression-per-level|bottommost-level-compression|data-encryption-method|checksum|prepopulate-block-cache|redact-info-log)$/;

/** Further names of log levels that this rule accepts for every component, without regard to case. */
const extraLogLevels = ['trace', 'warning', 'critical', 'fatal', 'panic', 'dpanic', 'off', 'notice'];

function isAllowedWord(
  text: string,
  key: string,
  allowed: readonly string[],
  config: Parameters<typeof isRust>[0],
): boolean {
  const isLogLevelKey = /level$/.test(key);
  if (isLogLevelKey && extraLogLevels.includes(text.toLowerCase())) return true;
  if (isRust(config) && !isLogLevelKey && !caseInsensitiveKeys.test(key)) return allowed.includes(text);
  return allowed.some((each) => each.toLowerCase() === text.toLowerCase());
}
