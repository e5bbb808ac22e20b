/** Validates the library's arguments. JavaScript has no type checks, and an ignored typo would change the answer. */

import { parseVersion } from '../../base/facts/versions';
import { languages } from '../../base/messages/catalogues';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { commaList } from '../../base/messages/punctuation';
import { platforms } from '../../generate/new/wishes';
import { failureWords } from '../../simulator/simulation/script/failure';

const messages = {
  files: tr('Pass the files as an array of { path, text }, both strings.'),
  unknown: tr('This call has no option "{name}". Its options are {known}.'),
  value: tr('The option "{name}" must be {expected}.'),
  noFailure: tr(
    'Nothing fails. Set "fail" to a domain such as zone=z1, or "scenario" to the path of a scenario.',
  ),
  onePlan: tr('`design` reads one plan. Pass the files of today’s cluster as "from".'),
  platform: tr('"from" keeps the platform of its topology. Leave out "platform".'),
};

/** The most months that `size` can look ahead. */
export const maxHorizonMonths = 240;

interface Kind {
  readonly expected: Template;
  readonly accepts: (value: unknown) => boolean;
}

const kind = (expected: Template, accepts: Kind['accepts']): Kind => ({ expected, accepts });
const isText = (value: unknown) => typeof value === 'string';
const oneOf = (words: readonly unknown[]) =>
  kind(tr('one of {words}', { words: commaList(words) }), (value) => words.includes(value));

const text = kind(tr('a string'), isText);
const texts = kind(tr('an array of strings'), (value) => Array.isArray(value) && value.every(isText));
const callback = kind(tr('a function'), (value) => typeof value === 'function');
const count = kind(tr('a whole number from 1'), (value) => Number.isInteger(value) && Number(value) >= 1);
const time = kind(tr('milliseconds from 0'), (value) => Number.isFinite(value) && Number(value) >= 0);
const today = kind(
  tr('a date like 2027-06-30'),
  (value) => isText(value) && /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value)),
);
const horizon = kind(
  tr('whole months from 0 to {maxHorizonMonths}', { maxHorizonMonths }),
  (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= maxHorizonMonths,
);
const clusterVersion = kind(
  tr('a version like v8.5.0'),
  (value) => isText(value) && (value === 'nightly' || parseVersion(value) !== undefined),
);

const common = { language: oneOf(languages), clusterVersion };
const cluster = { ...common, cluster: text, clusterName: text };
const simulation = { ...cluster, onStep: callback, seed: count, untilMs: time, writes: oneOf([true, false]) };

const calls = {
  check: { ...common, today, nowMs: callback },
  survive: {
    ...cluster,
    onStep: callback,
    all: oneOf([true, false]),
    top: count,
    down: texts,
    require: text,
  },
  failure: { ...simulation, fail: text, how: oneOf(failureWords), healsMs: time },
  scenario: { ...simulation, scenario: text },
  size: { ...cluster, horizon, today },
  why: { ...cluster, store: text, region: text, fail: text },
  design: {
    language: common.language,
    onStep: callback,
    data: text,
    qps: text,
    survive: text,
    catalogue: text,
    environment: text,
    platform: oneOf(platforms),
    horizon,
    from: kind(tr('an array of { path, text }'), isFileList),
  },
  change: { ...cluster, onStep: callback },
};

export type CallName = keyof typeof calls;

/** Returns the first mistake in the arguments of a call, or undefined if there is none. */
export function validate(
  call: CallName,
  fileLists: readonly unknown[],
  options: object,
): Message | undefined {
  if (!fileLists.every(isFileList)) return message(messages.files);
  const kinds = new Map(Object.entries(calls[call]));
  const given = new Map(Object.entries(options).filter(([, value]) => value !== undefined));
  for (const [name, value] of given) {
    const wanted = kinds.get(name);
    if (wanted === undefined) return message(messages.unknown, { name, known: [...kinds.keys()].join(', ') });
    if (!wanted.accepts(value)) return message(messages.value, { name, expected: message(wanted.expected) });
  }
  if (call === 'design' && fileLists.some((files) => files.length > 1)) return message(messages.onePlan);
  if (given.has('from') && given.has('platform')) return message(messages.platform);
  return call === 'failure' && !given.has('fail') && given.get('writes') !== true
    ? message(messages.noFailure)
    : undefined;
}

function isFileList(files: unknown): files is readonly unknown[] {
  return Array.isArray(files) && files.every((file) => isText(file?.path) && isText(file?.text));
}
