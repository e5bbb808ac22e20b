/** Runs the checks of a server over one configuration. */

import { append } from '../../../base/collections/maps';
import { broughtBy, ltsReleases } from '../../../base/facts/versions';
import { tr } from '../../../base/messages/message';
import { asScalar } from '../../../base/text/tree/walk';
import type { ConfigEntry } from '../../formats/keys';
import type { Change, ConfigCheck, ConfigRefusal } from './check';
import { type EffectiveConfig, statedKeys } from './in-force';

/** The checks of a server in the order of its validation. */
export interface Validation {
  readonly checks: readonly ConfigCheck[];
  /** Returns the indexes in `checks` of the checks that read a key. */
  readonly readersOf: (key: string) => readonly number[];
}

export function validationOf(checks: readonly ConfigCheck[]): Validation {
  const readers = new Map<string, number[]>();
  for (const [at, { keys }] of checks.entries()) for (const key of new Set(keys)) append(readers, key, at);
  const sections = [...readers.keys()].filter((key) => key.endsWith('.'));
  const readersOf = (key: string) =>
    [key, ...sections.filter((section) => key.startsWith(section))].flatMap(
      (each) => readers.get(each) ?? [],
    );
  return { checks, readersOf };
}

export interface Refused extends ConfigRefusal {
  readonly check: ConfigCheck;
  /** The keys in the files that are involved. There is at least one. */
  readonly keys: readonly string[];
}

/** An instance's own keys, and the failures of the shared settings. Only the checks that read those keys run again. */
export interface Overlay {
  readonly keys: readonly string[];
  readonly below: readonly Refused[];
}

/**
 * Returns what the server rejects. The server stops at the first fault, but this function continues, and omits
 * failures that involve a key that is already reported. Each failure keeps only the changes that fix it and break
 * nothing else.
 */
export function validate(validation: Validation, values: EffectiveConfig, over?: Overlay): Refused[] {
  const all = over === undefined ? refusals(validation, values) : refusalsOver(validation, values, over);
  const reported = new Set<string>();
  const first = all.filter(({ keys }) => {
    if (keys.some((key) => reported.has(key))) return false;
    for (const key of keys) reported.add(key);
    return true;
  });
  return first.map((refused) => {
    const others = new Set(first.filter((other) => other !== refused).map(({ check }) => check));
    const mends = (change: Change) =>
      refusals(validation, changed(values, change, refused)).every(({ check }) => others.has(check));
    const removal = refused.keys.slice(0, 1).map((key) => ({ key }));
    const changes = [...(refused.changes ?? []), ...removal].filter(mends);
    return { ...refused, changes, ...downgradeIfGuessed(refused, values) };
  });
}

/** The releases that a cluster likely runs if no file states its version: the three newest long-term-support lines. */
const likelyReleases = ltsReleases.slice(0, 3);

/** Downgrades a failure to information if the version is a guess and another likely version accepts the settings. */
function downgradeIfGuessed(
  { check, template, args }: Refused,
  values: EffectiveConfig,
): Partial<ConfigRefusal> {
  if (!values.config.guessed) return {};
  const accepting = likelyReleases.find(
    (version) =>
      !isInVersion(check, version) ||
      check.judge({ ...values, config: { ...values.config, version } }) === undefined,
  );
  if (accepting === undefined) return {};
  return {
    severity: 'information',
    template: tr('{template} This holds for {assumed}, not for {accepting}, and no file gives the version.', {
      template,
    }),
    args: { ...args, assumed: values.config.version, accepting },
  };
}

function refusalsOver(validation: Validation, values: EffectiveConfig, { keys, below }: Overlay): Refused[] {
  const again = refusals(validation, values, keys);
  if (below.length === 0) return again;
  const readers = new Set(keys.flatMap(validation.readersOf));
  const order = ({ check }: Refused) => validation.checks.indexOf(check);
  return [...below.filter((refused) => !readers.has(order(refused))), ...again].sort(
    (a, b) => order(a) - order(b),
  );
}

/** Returns the failures of the checks that read one of the keys in `read`, in the order of the checks. */
export function refusals(
  { checks, readersOf }: Validation,
  values: EffectiveConfig,
  read: readonly string[] = [...values.set.keys()],
): Refused[] {
  const concerned = [...new Set(read.flatMap(readersOf))].sort((a, b) => a - b);
  const found: Refused[] = [];
  for (const check of concerned.flatMap((at) => checks[at] ?? [])) {
    if (!isInVersion(check, values.config.version)) continue;
    const refusal = check.judge(values);
    if (refusal === undefined) continue;
    const named = statedKeys(values, refusal.keys ?? check.keys);
    const keys = new Set(named.length > 0 ? named : statedKeys(values, check.keys));
    if (keys.size > 0) found.push({ ...refusal, check, keys: [...keys] });
  }
  return found;
}

function isInVersion({ since, until }: ConfigCheck, version: string): boolean {
  if (since !== undefined && broughtBy(version, since) === undefined) return false;
  return until === undefined || broughtBy(version, until) === undefined;
}

/** Returns the configuration after a change. A new entry borrows another entry's position, which no check reads. */
function changed(values: EffectiveConfig, { key, value }: Change, { keys }: Refused): EffectiveConfig {
  const set = new Map(values.set);
  const model: ConfigEntry | undefined = set.get(keys[0] ?? '');
  const scalar = asScalar(model?.value) ?? model?.pair.key;
  if (value === undefined) set.delete(key);
  else if (model !== undefined && scalar !== undefined)
    set.set(key, { ...model, key, value: { ...scalar, style: 'plain', text: String(value) } });
  return { ...values, set };
}
