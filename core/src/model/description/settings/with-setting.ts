/**
 * Applies a change of one setting to a running cluster. The setting belongs to PD (`pd-ctl config set` or `pd-ctl store
 * limit all`), to TiDB or to TiKV.
 */

import { nearestWords } from '../../../base/collections/nearest-words';
import { message, tr } from '../../../base/messages/message';
import type { Result } from '../../../base/result';
import { refused } from '../../../base/result';
import { booleanOf } from '../../../base/text/tree/scalar';
import { parseReadableSize } from '../../../base/units/bytes';
import { parseGoDuration } from '../../../base/units/duration';
import type { ReplicationConfig } from '../../../engines/placement/model/config';
import { defaultRules } from '../../../engines/placement/rules/default-rules';
import { changeReplication } from '../../../engines/placement/rules/replication-change';
import { ruleView } from '../../../engines/placement/rules/rule-list';
import { ruleSet } from '../../../engines/placement/rules/rule-set';
import { gcLifeVariable } from '../../../input/config/counted-variables';
import { configKeys } from '../../../input/schemas/config/catalogue';
import { effectOf } from '../../../input/schemas/effects/table';
import type { Description } from '../describe';
import { hasPdSetting, scheduleRows } from './pd-config';
import { snapshotKeys } from './snapshots';

const messages = {
  unknown: tr('PD {version} has no setting {key}.'),
  unknownWithSuggestion: tr('PD {version} has no setting {key}. Did you mean {near}?'),
  value: tr('“{text}” is not a value of {key}. Write it as pd-ctl takes it.'),
  gcLife: tr('“{text}” is not a value of tidb_gc_life_time. Write a duration of at least 10m, such as 72h.'),
  level: tr(
    'PD refuses an isolation-level that is not one of the location-labels. Set location-labels first.',
  ),
  rule: tr('PD refuses to change {key}, because the rule pd/default was edited. Change that rule instead.'),
  ratios: tr('PD refuses this: low-space-ratio must stay above high-space-ratio after each change.'),
  notModelled: tr('The setting {key} is not modelled: it changes nothing here.'),
};

/** Matches the key for `pd-ctl store limit all N`, which is not a path in PD's configuration. */
export const storeLimitKey = /^(?:schedule\.)?store-limit$/;

/** A variable of TiDB, not a setting of PD. */

/** For each replication setting, a parser that returns the changed fields, or undefined for an invalid text. */
const replicationParsers = new Map<string, (text: string) => Partial<ReplicationConfig> | undefined>([
  ['replication.max-replicas', (text) => (/^[1-9]$/.test(text) ? { maxReplicas: Number(text) } : undefined)],
  [
    'replication.location-labels',
    (text) => ({ locationLabels: text.split(/[\s,]+/).filter((label) => label !== '') }),
  ],
  ['replication.strictly-match-label', (text) => ({ strictlyMatchLabel: booleanOf(text) === true })],
  ['replication.isolation-level', (text) => ({ isolationLevel: text })],
]);

/**
 * Returns the cluster with a changed setting, or refuses the change as PD would. `key` is a dotted path, or only its
 * last part, as pd-ctl accepts it.
 */
export function withSetting(described: Description, key: string, text: string): Result<Description> {
  const { view, version } = described;
  const badValue = refused(messages.value, { key, text });
  const withChanges = (changes: Partial<Description>): Result<Description> => ({
    ok: true,
    result: { ...described, ...changes },
  });
  if (storeLimitKey.test(key))
    return Number(text) > 0 ? withChanges({ storeLimits: () => Number(text) }) : badValue;
  if (key === gcLifeVariable) {
    const gcLifeMs = parseGoDuration(text.replaceAll(' ', '').replace(/min$/, 'm')) ?? 0;
    return gcLifeMs >= 10 * 60_000 ? withChanges({ gcLifeMs }) : refused(messages.gcLife, { text });
  }
  if (snapshotKeys.includes(key)) {
    const bytes = parseReadableSize(text);
    return bytes === undefined
      ? badValue
      : withChanges({ snapshotBytesPerSecond: bytes || Number.POSITIVE_INFINITY });
  }
  const path = [key, `schedule.${key}`, `replication.${key}`].find((candidate) =>
    hasPdSetting(version, candidate),
  );
  if (path === undefined) return unknownSetting(key, version);
  if (
    path === 'replication.enable-placement-rules' &&
    booleanOf(text) === true &&
    described.rules === undefined
  ) {
    // When placement rules are switched on, PD creates its default rule from the replication settings.
    const defaultSet = ruleSet(defaultRules(view.config.replication, false), []);
    if (defaultSet.ok)
      return withReplication({ ...described, rules: defaultSet.value }, { enablePlacementRules: true }, key);
  }
  const parseReplication = replicationParsers.get(path);
  if (parseReplication !== undefined) {
    const changes = parseReplication(text);
    return changes === undefined ? badValue : withReplication(described, changes, key);
  }
  // Each entry of `scheduleRows` has the form `field: [name in PD, parser]`.
  const scheduleSetting = Object.entries(scheduleRows).find(([, [name]]) => path === `schedule.${name}`);
  const isCounted = scheduleSetting !== undefined && effectOf('pd', path).counted.length > 0;
  const assumptions = [
    ...described.assumptions,
    ...(isCounted ? [] : [message(messages.notModelled, { key })]),
  ];
  if (scheduleSetting === undefined) return withChanges({ assumptions });
  const [field, [, parse]] = scheduleSetting;
  const value = parse(text);
  const schedule = { ...view.config.schedule, [field]: value };
  if (schedule.lowSpaceRatio <= schedule.highSpaceRatio && path.endsWith('-space-ratio'))
    return refused(messages.ratios);
  return value === undefined
    ? badValue
    : withChanges({ assumptions, view: { ...view, config: { ...view.config, schedule } } });
}

function unknownSetting(key: string, version: string): Result<never> {
  const otherKeys = [...configKeys('pd').keys(), 'store-limit', gcLifeVariable].filter(
    (other) => other !== key,
  );
  const [near] = nearestWords(key, otherKeys);
  return near === undefined
    ? refused(messages.unknown, { key, version })
    : refused(messages.unknownWithSuggestion, { key, version, near });
}

function withReplication(
  described: Description,
  changes: Partial<ReplicationConfig>,
  key: string,
): Result<Description> {
  const { view, rules } = described;
  const replication = { ...view.config.replication, ...changes };
  const change = changeReplication(rules?.rules ?? [], view.config.replication, replication);
  if (!change.ok)
    return refused(change.refusal === 'isolation-level-unknown' ? messages.level : messages.rule, { key });
  const rebuiltSet = rules && ruleSet(change.rules, rules.groups);
  const newRules = rebuiltSet?.ok ? rebuiltSet.value : rules;
  const config = { ...view.config, replication };
  const newView = { ...view, config, rules: newRules === undefined ? view.rules : ruleView(newRules.list) };
  return {
    ok: true,
    result: { ...described, view: newView, rules: newRules, levels: replication.locationLabels },
  };
}
