/** Validates one configuration with the server's own start-up checks, and keeps only the suggested fixes that work. */

import { append } from '../../../base/collections/maps';
import { introducingRelease, ltsReleases } from '../../../base/facts/versions';
import { tr } from '../../../base/messages/message';
import { asScalar } from '../../../base/text/tree/walk';
import type { ConfigEntry } from '../../formats/keys';
import type { ConfigCheck, ConfigRefusal, SettingTrial } from './check';
import { type EffectiveConfig, statedKeys } from './in-force';

/** The checks of a server in the order of its validation. */
export interface Validation {
  readonly checks: readonly ConfigCheck[];
  /** Returns the indexes in `checks` of the checks that read a key. */
  readonly checksReading: (key: string) => readonly number[];
}

export function validationOf(checks: readonly ConfigCheck[]): Validation {
  const checkIndexesByKey = new Map<string, number[]>();
  for (const [index, { keys }] of checks.entries())
    for (const key of new Set(keys)) append(checkIndexesByKey, key, index);
  // A key that ends with a dot stands for its whole section.
  const sections = [...checkIndexesByKey.keys()].filter((key) => key.endsWith('.'));
  const checksReading = (key: string) =>
    [key, ...sections.filter((section) => key.startsWith(section))].flatMap(
      (keyOrSection) => checkIndexesByKey.get(keyOrSection) ?? [],
    );
  return { checks, checksReading };
}

/** A failed check with the reason for the failure. */
export interface RefusedConfig extends ConfigRefusal {
  readonly check: ConfigCheck;
  /** The involved keys that a file sets. There is at least one. */
  readonly keys: readonly string[];
}

/**
 * Lets an instance reuse the validation of the shared settings. A check runs again only if it reads a key that the
 * instance sets itself.
 */
export interface Overlay {
  /** The keys that the instance sets itself. */
  readonly keys: readonly string[];
  /** The failures of the shared settings alone. */
  readonly sharedFailures: readonly RefusedConfig[];
}

/**
 * Returns all that the server would reject, although the server itself stops at the first fault. Each key is reported
 * at most once. A failure's `changes` are its suggested fixes; only those that work and break nothing else are kept.
 */
export function validate(
  validation: Validation,
  values: EffectiveConfig,
  overlay?: Overlay,
): RefusedConfig[] {
  const allFailures =
    overlay === undefined ? refusals(validation, values) : refusalsWithOverlay(validation, values, overlay);
  const reportedKeys = new Set<string>();
  const failures = allFailures.filter(({ keys }) => {
    if (keys.some((key) => reportedKeys.has(key))) return false;
    for (const key of keys) reportedKeys.add(key);
    return true;
  });
  return failures.map((refused) => {
    const otherFailedChecks = new Set(
      failures.filter((other) => other !== refused).map(({ check }) => check),
    );
    const isWorkingFix = (change: SettingTrial) =>
      refusals(validation, applyChange(values, change, refused)).every(({ check }) =>
        otherFailedChecks.has(check),
      );
    // Also suggest removing the first key. A change without a value means removal.
    const removal = refused.keys.slice(0, 1).map((key) => ({ key }));
    const changes = [...(refused.changes ?? []), ...removal].filter(isWorkingFix);
    return { ...refused, changes, ...downgradeIfGuessed(refused, values) };
  });
}

/** The releases that a cluster likely runs if no file states its version: the three newest long-term-support lines. */
const likelyReleases = ltsReleases.slice(0, 3);

/** Downgrades a failure to information if the version is a guess and another likely version accepts the settings. */
function downgradeIfGuessed(
  { check, template, args }: RefusedConfig,
  values: EffectiveConfig,
): Partial<ConfigRefusal> {
  if (!values.config.guessed) return {};
  const acceptingVersion = likelyReleases.find(
    (version) =>
      !isInVersion(check, version) ||
      check.judge({ ...values, config: { ...values.config, version } }) === undefined,
  );
  if (acceptingVersion === undefined) return {};
  return {
    severity: 'information',
    template: tr('{template} This holds for {assumed}, not for {accepting}, and no file gives the version.', {
      template,
    }),
    args: { ...args, assumed: values.config.version, accepting: acceptingVersion },
  };
}

function refusalsWithOverlay(
  validation: Validation,
  values: EffectiveConfig,
  { keys, sharedFailures }: Overlay,
): RefusedConfig[] {
  const recheckedFailures = refusals(validation, values, keys);
  if (sharedFailures.length === 0) return recheckedFailures;
  const recheckedIndexes = new Set(keys.flatMap(validation.checksReading));
  const checkIndexOf = ({ check }: RefusedConfig) => validation.checks.indexOf(check);
  return [
    ...sharedFailures.filter((refused) => !recheckedIndexes.has(checkIndexOf(refused))),
    ...recheckedFailures,
  ].sort((a, b) => checkIndexOf(a) - checkIndexOf(b));
}

/** Returns the failures of the checks that read one of `changedKeys`, in the order of the checks. */
export function refusals(
  { checks, checksReading }: Validation,
  values: EffectiveConfig,
  changedKeys: readonly string[] = [...values.stated.keys()],
): RefusedConfig[] {
  const checkIndexes = [...new Set(changedKeys.flatMap(checksReading))].sort((a, b) => a - b);
  const failures: RefusedConfig[] = [];
  for (const check of checkIndexes.flatMap((index) => checks[index] ?? [])) {
    if (!isInVersion(check, values.config.version)) continue;
    const refusal = check.judge(values);
    if (refusal === undefined) continue;
    // A failure is reported on keys that a file sets: those that the refusal names, or else any that the check reads.
    const namedKeys = statedKeys(values, refusal.keys ?? check.keys);
    const keys = new Set(namedKeys.length > 0 ? namedKeys : statedKeys(values, check.keys));
    if (keys.size > 0) failures.push({ ...refusal, check, keys: [...keys] });
  }
  return failures;
}

function isInVersion({ since, until }: ConfigCheck, version: string): boolean {
  if (since !== undefined && introducingRelease(version, since) === undefined) return false;
  return until === undefined || introducingRelease(version, until) === undefined;
}

/**
 * Returns the configuration after a change. To build the new entry, it copies the entry of the failure's first key and
 * replaces the key and the value. The copy's position in the file is wrong, but no check reads it.
 */
function applyChange(
  values: EffectiveConfig,
  { key, value }: SettingTrial,
  { keys }: RefusedConfig,
): EffectiveConfig {
  const stated = new Map(values.stated);
  const entryToCopy: ConfigEntry | undefined = stated.get(keys[0] ?? '');
  const scalar = asScalar(entryToCopy?.value) ?? entryToCopy?.pair.key;
  if (value === undefined) stated.delete(key);
  else if (entryToCopy !== undefined && scalar !== undefined)
    stated.set(key, { ...entryToCopy, key, value: { ...scalar, style: 'plain', text: String(value) } });
  return { ...values, stated };
}
