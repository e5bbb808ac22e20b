/**
 * Models PD's checks at start-up, in PD's order: Config.Adjust with the Validate of each section, the logger, the
 * embedded etcd (embed.Config.Validate), and the first election. Types, enumerations and plain bounds are checked
 * elsewhere, from the catalogue of known keys. Source: tikv/pd, every release from v5.0.0 to v26.3.4.
 *
 * `must(a, '<', b)` builds a check that compares two terms. A term is a setting, a constant or a formula.
 * `values.stated` has the settings that the files state.
 */
import { type Template, tr } from '../../../base/messages/message';
import { asScalar, asSequence } from '../../../base/text/tree/walk';
import { parseGoDuration } from '../../../base/units/duration';
import { zapLogLevels } from '../pd-words';
import { decodeConfigScalar } from '../value';
import { type ConfigCheck, must, refusedIf, refusesToStart } from './check';
import { type EffectiveConfig, flagOf, numberOf, settingTextOf } from './in-force';
import { type ConfigTerm, constantTerm, formulaTerm, settingTerm } from './terms';

/** The code of the rule for a single value that PD rejects. */
export const refusedValueCode = 'pd/refused-value';

/** Makes a check report an invalid value instead of the default finding, a contradiction between settings. */
function asValueCheck(check: ConfigCheck): ConfigCheck {
  return { ...check, code: refusedValueCode };
}

/** Returns a check on the text of one key. An unreadable value is left to other rules. */
function refusedIfText(key: string, isRefused: (text: string) => boolean, template: Template): ConfigCheck {
  const hasRefusedText = (values: EffectiveConfig) => {
    const text = settingTextOf(values, key);
    return text !== undefined && isRefused(text);
  };
  return asValueCheck(refusedIf([key], hasRefusedText, template));
}

/** Returns a check that rejects 0. It is for the few keys whose 0 PD does not replace with the default. */
function notZero(key: string): ConfigCheck {
  const template = refusesToStart(tr('{key} must not be 0', { key }));
  return asValueCheck(refusedIf([key], (values) => numberOf(values, key) === 0, template));
}

/**
 * Returns the term of a duration setting. If the files state zero or a negative duration, the term has the default
 * value, as in PD's AdjustDuration.
 */
function durationTerm(key: string): ConfigTerm {
  const term = settingTerm(key);
  return {
    keys: term.keys,
    of: (values) => term.of(numberOf(values, key) <= 0 ? { ...values, stated: new Map() } : values),
  };
}

const isSetAndNotEmpty = (values: EffectiveConfig, key: string) =>
  values.stated.has(key) && Boolean(settingTextOf(values, key));

const redactionKey = 'security.redact-info-log';

/** Rejects `"true"` and `"false"` in quotes, which PD does not read as booleans for this key. */
const quotedBooleanChecks: readonly ConfigCheck[] = [true, false].map((value) =>
  asValueCheck(
    refusedIf(
      [redactionKey],
      ({ stated, config }) => {
        const scalar = asScalar(stated.get(redactionKey)?.value);
        return scalar?.text === String(value) && decodeConfigScalar(scalar, config).type === 'string';
      },
      refusesToStart(
        tr('{redaction} must be {word} without quotes', { redaction: redactionKey, word: String(value) }),
      ),
    ),
  ),
);

const decodingChecks: readonly ConfigCheck[] = [
  ...quotedBooleanChecks,
  // PD's field is a Go struct, into which no text can be decoded, so every value is refused.
  refusedIfText(
    'cluster-version',
    () => true,
    refusesToStart(tr('cluster-version cannot be set in the file')),
  ),
];

const joinChecks: readonly ConfigCheck[] = [
  refusedIf(
    ['join'],
    (values) => values.config.deployer === 'tiup' && isSetAndNotEmpty(values, 'join'),
    refusesToStart(tr('join cannot be combined with the --initial-cluster that TiUP passes')),
  ),
  refusedIf(
    ['join', 'initial-cluster'],
    (values) => isSetAndNotEmpty(values, 'join') && isSetAndNotEmpty(values, 'initial-cluster'),
    refusesToStart(tr('join and initial-cluster cannot both be set')),
  ),
];

/** Returns a check that an old `disable-` switch does not contradict its `enable-` successor. */
function oldSwitchCheck(name: string): ConfigCheck {
  const [disableKey, enableKey] = [`schedule.disable-${name}`, `schedule.enable-${name}`];
  return refusedIf(
    [disableKey, enableKey],
    (values) =>
      isSetAndNotEmpty(values, disableKey) &&
      isSetAndNotEmpty(values, enableKey) &&
      flagOf(values, disableKey) === flagOf(values, enableKey),
    refusesToStart(tr('{old} contradicts {current}', { old: disableKey, current: enableKey })),
  );
}

const spaceRatioTerm = (name: string) => settingTerm(`schedule.${name}-space-ratio`, { zeroIsUnset: true });

const highBelowLowCheck = must(spaceRatioTerm('high'), '<', spaceRatioTerm('low'));

/**
 * Checks that `high-space-ratio` is below `low-space-ratio`. The fixes that `must` suggests in `changes` are dropped,
 * because they work only for integers.
 */
const spaceRatioCheck: ConfigCheck = {
  ...highBelowLowCheck,
  judge: (values) => {
    const refusal = highBelowLowCheck.judge(values);
    return refusal && { ...refusal, changes: [] };
  },
};

const scheduleChecks: readonly ConfigCheck[] = [
  oldSwitchCheck('remove-down-replica'),
  oldSwitchCheck('replace-offline-replica'),
  oldSwitchCheck('make-up-replica'),
  oldSwitchCheck('remove-extra-replica'),
  oldSwitchCheck('location-replacement'),
  spaceRatioCheck,
  notZero('schedule.slow-store-evicting-affected-store-ratio-threshold'),
  notZero('schedule.patrol-region-worker-count'),
];

const traceFlowKey = 'pd-server.trace-region-flow';
const roundFlowKey = 'pd-server.flow-round-by-digit';

const pdServerChecks: readonly ConfigCheck[] = [
  // This applies to releases that still have `trace-region-flow`. The others refuse that key with any value, which the
  // rule `config/removed` reports.
  refusedIf(
    [traceFlowKey, roundFlowKey],
    (values) =>
      isSetAndNotEmpty(values, traceFlowKey) &&
      flagOf(values, traceFlowKey) === true &&
      isSetAndNotEmpty(values, roundFlowKey) &&
      numberOf(values, roundFlowKey) === 3,
    refusesToStart(
      tr('{traceFlow}: true conflicts with {roundFlow}: 3', {
        traceFlow: traceFlowKey,
        roundFlow: roundFlowKey,
      }),
    ),
  ),
  refusedIfText(
    'pd-server.dashboard-address',
    (text) => text !== 'auto' && text !== 'none' && !/^[a-z][a-z0-9+.-]*:\/\/[^/\s]+(?:\/|$)/i.test(text),
    refusesToStart(
      tr(
        'pd-server.dashboard-address must be auto, none or a URL with its scheme, such as http://10.0.1.1:2379',
      ),
    ),
  ),
];

const loggerChecks: readonly ConfigCheck[] = [
  asValueCheck(
    refusedIf(
      ['log-level', 'log.level'],
      (values) =>
        isSetAndNotEmpty(values, 'log-level') &&
        (!values.stated.has('log.level') || settingTextOf(values, 'log.level') === '') &&
        !zapLogLevels.includes(settingTextOf(values, 'log-level')?.toLowerCase() ?? ''),
      refusesToStart(tr('log-level must be debug, info, warn, error or fatal')),
    ),
  ),
];

const allowedNamesKey = 'security.cert-allowed-cn';
const tickInterval = durationTerm('tick-interval');
const electionInterval = durationTerm('election-interval');

const etcdChecks: readonly ConfigCheck[] = [
  {
    ...asValueCheck(
      refusedIf(
        [allowedNamesKey],
        ({ stated }) => (asSequence(stated.get(allowedNamesKey)?.value)?.items.length ?? 0) > 1,
        refusesToStart(
          tr('Before v8.4.0, {allowedNames} may list only one name', { allowedNames: allowedNamesKey }),
        ),
      ),
    ),
    until: ['v8.4.0'],
  },
  asValueCheck(must(tickInterval, '>=', constantTerm(1, 'duration'))),
  // etcd counts whole milliseconds, so the tick is rounded down.
  must(
    formulaTerm('5 × {a}', 'duration', [tickInterval], (tickMs) => 5 * Math.floor(tickMs)),
    '<=',
    electionInterval,
  ),
  asValueCheck(must(electionInterval, '<=', constantTerm(50_000, 'duration'))),
  refusedIfText(
    'auto-compaction-retention',
    (text) => !/^[-+]?\d*$/.test(text) && parseGoDuration(text) === undefined,
    refusesToStart(
      tr('auto-compaction-retention must be a whole number or a duration with the units h, m, s'),
    ),
  ),
];

/** Returns a check for a value with which PD starts, but then crashes or never elects a leader. */
function unusableIf(key: string, isUnusable: (amount: number) => boolean, template: Template): ConfigCheck {
  return asValueCheck(refusedIf([key], (values) => isUnusable(numberOf(values, key)), template));
}

/** etcd's MaxLeaseTTL. */
const maxLeaseSeconds = 9e9;

/** The size of an empty bbolt database, which has four pages. */
const emptyDatabaseBytes = 16 * 1024;

const encryptionMethodKey = 'security.encryption.data-encryption-method';
const masterKey = 'security.encryption.master-key';

/** The checks for values that fail only after PD's validation, when PD starts to serve. */
const servingChecks: readonly ConfigCheck[] = [
  unusableIf(
    'quota-backend-bytes',
    (bytes) => bytes >= 1 && bytes < emptyDatabaseBytes,
    refusesToStart(
      tr('quota-backend-bytes is smaller than an empty database, and a number without a unit counts bytes'),
    ),
  ),
  notZero('max-request-bytes'),
  unusableIf(
    'lease',
    (seconds) => seconds < 0 || seconds > maxLeaseSeconds,
    tr('lease must be from 1 to 9000000000 seconds: with this value PD never gets a leader.'),
  ),
  refusedIf(
    [`${masterKey}.type`, `${masterKey}.path`, encryptionMethodKey],
    (values) =>
      /^aes/.test(settingTextOf(values, encryptionMethodKey) ?? '') &&
      settingTextOf(values, `${masterKey}.type`) === 'file' &&
      settingTextOf(values, `${masterKey}.path`) === '',
    tr('A master key of the type file needs {masterKey}.path: without it PD never gets a leader.', {
      masterKey,
    }),
  ),
];

export const pdChecks: readonly ConfigCheck[] = [
  ...decodingChecks,
  ...joinChecks,
  ...scheduleChecks,
  ...pdServerChecks,
  ...loggerChecks,
  ...etcdChecks,
  ...servingChecks,
];
