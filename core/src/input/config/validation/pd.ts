/**
 * Models PD's checks at start-up, in PD's order: Config.Adjust with the Validate of each section, the logger, the
 * embedded etcd (embed.Config.Validate), and the first election. Source: tikv/pd, every release from v5.0.0 to
 * v26.3.4. Types, enumerations and plain bounds are checked elsewhere, from the catalogue.
 */
import { type Template, tr } from '../../../base/messages/message';
import { asScalar, asSequence } from '../../../base/text/tree/walk';
import { parseGoDuration } from '../../../base/units/duration';
import { pdLogLevels } from '../pd-words';
import { resolved } from '../value';
import { type ConfigCheck, must, refuses } from './check';
import { type EffectiveConfig, flagOf, numberOf, wordOf } from './in-force';
import { constant, derived, setting, type Term } from './terms';

/** The code of the rule for a single value that PD rejects. */
export const refusedValueCode = 'pd/refused-value';

/** Returns a check that fails if `isRefused` holds. The finding is placed on the first key. */
function refusedIf(
  keys: readonly string[],
  isRefused: (values: EffectiveConfig) => boolean,
  template: Template,
): ConfigCheck {
  return { keys, judge: (values) => (isRefused(values) ? { template } : undefined) };
}

function alone(check: ConfigCheck): ConfigCheck {
  return { ...check, code: refusedValueCode };
}

/** Returns a check on the text of one key. An unreadable value is left to other rules. */
function refusedText(key: string, isRefused: (text: string) => boolean, template: Template): ConfigCheck {
  const holds = (values: EffectiveConfig) => {
    const text = wordOf(values, key);
    return text !== undefined && isRefused(text);
  };
  return alone(refusedIf([key], holds, template));
}

/** Returns a check that rejects 0. PD keeps a 0 for this key, although it uses the default for most other keys. */
function notZero(key: string): ConfigCheck {
  const template = refuses(tr('{key} must not be 0', { key }));
  return alone(refusedIf([key], (values) => numberOf(values, key) === 0, template));
}

/** Returns the term of a duration. PD's AdjustDuration uses the default for zero and for a negative duration. */
function duration(key: string): Term {
  const term = setting(key);
  return {
    keys: term.keys,
    of: (values) => term.of(numberOf(values, key) <= 0 ? { ...values, set: new Map() } : values),
  };
}

const isStated = (values: EffectiveConfig, key: string) =>
  values.set.has(key) && Boolean(wordOf(values, key));

const redaction = 'security.redact-info-log';

const quotedSwitch: readonly ConfigCheck[] = [true, false].map((value) =>
  alone(
    refusedIf(
      [redaction],
      ({ set, config }) => {
        const scalar = asScalar(set.get(redaction)?.value);
        return scalar?.text === String(value) && resolved(scalar, config).type === 'string';
      },
      refuses(tr('{redaction} must be {word} without quotes', { redaction, word: String(value) })),
    ),
  ),
);

const decoding: readonly ConfigCheck[] = [
  ...quotedSwitch,
  // The field is a Go struct, so no text can be decoded into it.
  refusedText('cluster-version', () => true, refuses(tr('cluster-version cannot be set in the file'))),
];

const joining: readonly ConfigCheck[] = [
  refusedIf(
    ['join'],
    (values) => values.config.deployer === 'tiup' && isStated(values, 'join'),
    refuses(tr('join cannot be combined with the --initial-cluster that TiUP passes')),
  ),
  refusedIf(
    ['join', 'initial-cluster'],
    (values) => isStated(values, 'join') && isStated(values, 'initial-cluster'),
    refuses(tr('join and initial-cluster cannot both be set')),
  ),
];

/** Returns a check that an old `disable-` switch does not contradict its `enable-` successor. */
function oldSwitch(name: string): ConfigCheck {
  const [old, current] = [`schedule.disable-${name}`, `schedule.enable-${name}`];
  return refusedIf(
    [old, current],
    (values) =>
      isStated(values, old) && isStated(values, current) && flagOf(values, old) === flagOf(values, current),
    refuses(tr('{old} contradicts {current}', { old, current })),
  );
}

const ratio = (name: string) => setting(`schedule.${name}-space-ratio`, { zeroIsUnset: true });

const ratios = must(ratio('high'), '<', ratio('low'));

/** Checks the order of the space ratios. A ratio has no nearest valid integer, so the only fix is to remove it. */
const spaceRatios: ConfigCheck = {
  ...ratios,
  judge: (values) => {
    const refusal = ratios.judge(values);
    return refusal && { ...refusal, changes: [] };
  },
};

const schedule: readonly ConfigCheck[] = [
  oldSwitch('remove-down-replica'),
  oldSwitch('replace-offline-replica'),
  oldSwitch('make-up-replica'),
  oldSwitch('remove-extra-replica'),
  oldSwitch('location-replacement'),
  spaceRatios,
  notZero('schedule.slow-store-evicting-affected-store-ratio-threshold'),
  notZero('schedule.patrol-region-worker-count'),
];

const traceFlow = 'pd-server.trace-region-flow';
const roundFlow = 'pd-server.flow-round-by-digit';

const server: readonly ConfigCheck[] = [
  // Releases without the old key refuse it with any value, which config/removed reports.
  refusedIf(
    [traceFlow, roundFlow],
    (values) =>
      isStated(values, traceFlow) &&
      flagOf(values, traceFlow) === true &&
      isStated(values, roundFlow) &&
      numberOf(values, roundFlow) === 3,
    refuses(tr('{traceFlow}: true conflicts with {roundFlow}: 3', { traceFlow, roundFlow })),
  ),
  refusedText(
    'pd-server.dashboard-address',
    (text) => text !== 'auto' && text !== 'none' && !/^[a-z][a-z0-9+.-]*:\/\/[^/\s]+(?:\/|$)/i.test(text),
    refuses(
      tr(
        'pd-server.dashboard-address must be auto, none or a URL with its scheme, such as http://10.0.1.1:2379',
      ),
    ),
  ),
];

const logger: readonly ConfigCheck[] = [
  alone(
    refusedIf(
      ['log-level', 'log.level'],
      (values) =>
        isStated(values, 'log-level') &&
        (!values.set.has('log.level') || wordOf(values, 'log.level') === '') &&
        !pdLogLevels.includes(wordOf(values, 'log-level')?.toLowerCase() ?? ''),
      refuses(tr('log-level must be debug, info, warn, error or fatal')),
    ),
  ),
];

const allowedNames = 'security.cert-allowed-cn';
const tick = duration('tick-interval');
const election = duration('election-interval');

const etcd: readonly ConfigCheck[] = [
  {
    ...alone(
      refusedIf(
        [allowedNames],
        ({ set }) => (asSequence(set.get(allowedNames)?.value)?.items.length ?? 0) > 1,
        refuses(tr('Before v8.4.0, {allowedNames} may list only one name', { allowedNames })),
      ),
    ),
    until: ['v8.4.0'],
  },
  alone(must(tick, '>=', constant(1, 'duration'))),
  // etcd counts whole milliseconds.
  must(
    derived('5 × {a}', 'duration', [tick], (tickMs) => 5 * Math.floor(tickMs)),
    '<=',
    election,
  ),
  alone(must(election, '<=', constant(50_000, 'duration'))),
  refusedText(
    'auto-compaction-retention',
    (text) => !/^[-+]?\d*$/.test(text) && parseGoDuration(text) === undefined,
    refuses(tr('auto-compaction-retention must be a whole number or a duration with the units h, m, s')),
  ),
];

/** Returns a check for a value with which PD starts, but then crashes or never elects a leader. */
function unusable(key: string, isUnusable: (amount: number) => boolean, template: Template): ConfigCheck {
  return alone(refusedIf([key], (values) => isUnusable(numberOf(values, key)), template));
}

/** etcd's MaxLeaseTTL. */
const longestLeaseSeconds = 9e9;

/** The size of an empty bbolt database, which has four pages. */
const emptyDatabaseBytes = 16 * 1024;

const method = 'security.encryption.data-encryption-method';
const masterKey = 'security.encryption.master-key';

const serving: readonly ConfigCheck[] = [
  unusable(
    'quota-backend-bytes',
    (bytes) => bytes >= 1 && bytes < emptyDatabaseBytes,
    refuses(
      tr('quota-backend-bytes is smaller than an empty database, and a number without a unit counts bytes'),
    ),
  ),
  notZero('max-request-bytes'),
  unusable(
    'lease',
    (seconds) => seconds < 0 || seconds > longestLeaseSeconds,
    tr('lease must be from 1 to 9000000000 seconds: with this value PD never gets a leader.'),
  ),
  refusedIf(
    [`${masterKey}.type`, `${masterKey}.path`, method],
    (values) =>
      /^aes/.test(wordOf(values, method) ?? '') &&
      wordOf(values, `${masterKey}.type`) === 'file' &&
      wordOf(values, `${masterKey}.path`) === '',
    tr('A master key of the type file needs {masterKey}.path: without it PD never gets a leader.', {
      masterKey,
    }),
  ),
];

export const pdChecks: readonly ConfigCheck[] = [
  ...decoding,
  ...joining,
  ...schedule,
  ...server,
  ...logger,
  ...etcd,
  ...serving,
];
