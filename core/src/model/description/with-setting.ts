/** A cluster after `pd-ctl config set` or `pd-ctl store limit all`. */

import { nearestWords } from '../../base/collections/nearest-words';
import { type Message, message, type Template } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { booleanOf } from '../../base/text/tree/scalar';
import { parseReadableSize } from '../../base/units/bytes';
import { parseGoDuration } from '../../base/units/duration';
import type { ReplicationConfig } from '../../engines/placement/model/config';
import { defaultRules } from '../../engines/placement/rules/default-rules';
import { changeReplication } from '../../engines/placement/rules/replication-change';
import { ruleView } from '../../engines/placement/rules/rule-list';
import { ruleSet } from '../../engines/placement/rules/rule-set';
import { configKey, configKeys } from '../../input/schemas/config/catalogue';
import { knowsHaltScheduling } from '../facts/pd-versions';
import type { Description } from './describe';
import { scheduleRows } from './settings/pd-config';
import { snapshotKeys } from './settings/snapshots';

const messages = {
  unknown: { en: 'PD {version} has no setting {key}.', 'zh-cn': 'PD {version} 没有配置项 {key}。' },
  near: {
    en: 'PD {version} has no setting {key}. Did you mean {near}?',
    'zh-cn': 'PD {version} 没有配置项 {key}。是否应为 {near}？',
  },
  value: {
    en: '“{text}” is not a value of {key}. Write it as pd-ctl takes it.',
    'zh-cn': '“{text}”不是 {key} 的有效值。请按 pd-ctl 的写法填写。',
  },
  gcLife: {
    en: '“{text}” is not a value of tidb_gc_life_time. Write a duration of at least 10m, such as 72h.',
    'zh-cn': '“{text}”不是 tidb_gc_life_time 的有效值。请填写不小于 10m 的时长，例如 72h。',
  },
  level: {
    en: 'PD refuses an isolation-level that is not one of the location-labels. Set location-labels first.',
    'zh-cn': 'isolation-level 必须是 location-labels 之一，否则 PD 会拒绝。请先设置 location-labels。',
  },
  rule: {
    en: 'PD refuses to change {key}, because the rule pd/default was edited. Change that rule instead.',
    'zh-cn': '规则 pd/default 已被修改，PD 会拒绝更改 {key}。请直接修改该规则。',
  },
  ratios: {
    en: 'PD refuses this: low-space-ratio must stay above high-space-ratio after each change.',
    'zh-cn': 'PD 拒绝此修改：每次修改后 low-space-ratio 都必须大于 high-space-ratio。',
  },
  idle: {
    en: 'The setting {key} is not modelled: it changes nothing here.',
    'zh-cn': '未对配置项 {key} 建模：它不影响本次模拟。',
  },
} satisfies Record<string, Template>;

/** Not a path of PD's configuration: it stands for `pd-ctl store limit all N`. */
export const storeLimitKey = /^(?:schedule\.)?store-limit$/;

/** A variable of TiDB, not a setting of PD. */
export const gcLifeKey = 'tidb_gc_life_time';

const replicationRows = new Map<string, (text: string) => Partial<ReplicationConfig> | undefined>([
  ['replication.max-replicas', (text) => (/^[1-9]$/.test(text) ? { maxReplicas: Number(text) } : undefined)],
  [
    'replication.location-labels',
    (text) => ({ locationLabels: text.split(/[\s,]+/).filter((label) => label !== '') }),
  ],
  ['replication.strictly-match-label', (text) => ({ strictlyMatchLabel: booleanOf(text) === true })],
  ['replication.isolation-level', (text) => ({ isolationLevel: text })],
]);

/** `key` is a path, or its last part as pd-ctl takes it. Refuses what the cluster's PD refuses. */
export function withSetting(cluster: Description, key: string, text: string): Result<Description> {
  const { view, version } = cluster;
  const badValue: Result<Description> = { ok: false, problem: message(messages.value, { key, text }) };
  const changed = (part: Partial<Description>): Result<Description> => ({
    ok: true,
    result: { ...cluster, ...part },
  });
  if (storeLimitKey.test(key))
    return Number(text) > 0 ? changed({ storeLimits: () => Number(text) }) : badValue;
  if (key === gcLifeKey) {
    const gcLifeMs = parseGoDuration(text.replaceAll(' ', '').replace(/min$/, 'm')) ?? 0;
    return gcLifeMs >= 10 * 60_000
      ? changed({ gcLifeMs })
      : { ok: false, problem: message(messages.gcLife, { text }) };
  }
  if (snapshotKeys.includes(key)) {
    const bytes = parseReadableSize(text);
    return bytes === undefined
      ? badValue
      : changed({ snapshotBytesPerSecond: bytes || Number.POSITIVE_INFINITY });
  }
  const path = [key, `schedule.${key}`, `replication.${key}`].find((each) => isKnown(each, version));
  if (path === undefined) return { ok: false, problem: unknownSetting(key, version) };
  if (
    path === 'replication.enable-placement-rules' &&
    booleanOf(text) === true &&
    cluster.rules === undefined
  ) {
    const first = ruleSet(defaultRules(view.config.replication, false), []);
    if (first.ok)
      return withReplication({ ...cluster, rules: first.value }, { enablePlacementRules: true }, key);
  }
  const replication = replicationRows.get(path);
  if (replication !== undefined) {
    const part = replication(text);
    return part === undefined ? badValue : withReplication(cluster, part, key);
  }
  const row = Object.entries(scheduleRows).find(([, [name]]) => path === `schedule.${name}`);
  if (row === undefined)
    return changed({ assumptions: [...cluster.assumptions, message(messages.idle, { key })] });
  const [field, [, parse]] = row;
  const value = parse(text);
  const schedule = { ...view.config.schedule, [field]: value };
  if (schedule.lowSpaceRatio <= schedule.highSpaceRatio && path.endsWith('-space-ratio'))
    return { ok: false, problem: message(messages.ratios) };
  return value === undefined
    ? badValue
    : changed({ view: { ...view, config: { ...view.config, schedule } } });
}

function isKnown(path: string, version: string): boolean {
  return path === 'schedule.halt-scheduling'
    ? knowsHaltScheduling(version)
    : configKey('pd', path)?.presence(version) === 'present';
}

function unknownSetting(key: string, version: string): Message {
  const known = [...configKeys('pd').keys(), 'store-limit', gcLifeKey].filter((other) => other !== key);
  const [near] = nearestWords(key, known);
  return near === undefined
    ? message(messages.unknown, { key, version })
    : message(messages.near, { key, version, near });
}

function withReplication(
  cluster: Description,
  part: Partial<ReplicationConfig>,
  key: string,
): Result<Description> {
  const { view, rules } = cluster;
  const replication = { ...view.config.replication, ...part };
  const change = changeReplication(rules?.rules ?? [], view.config.replication, replication);
  if (!change.ok) {
    return {
      ok: false,
      problem: message(change.refusal === 'isolation-level-unknown' ? messages.level : messages.rule, {
        key,
      }),
    };
  }
  const set = rules && ruleSet(change.rules, rules.groups);
  const after = set?.ok ? set.value : rules;
  const config = { ...view.config, replication };
  const seen = { ...view, config, rules: after === undefined ? view.rules : ruleView(after.list) };
  return { ok: true, result: { ...cluster, view: seen, rules: after, levels: replication.locationLabels } };
}
