import { atLeast } from '../../base/facts/versions';
import { hasRelease } from '../../input/config/setting';
import type { Rule } from '../rule';
import { byVersion, eachSetting, exampleWith, programName, unknownSeverity } from './judge';
import { removalFixes } from './value-fixes';

/** Of Write and Compute Nodes `tiflash/s3-version` says as a whole from when on they are there. */
const ofDisaggregation = /^(?:disaggregated-tiflash|storage\.remote\..+|use-autoscaler|autoscaler-.+)$/;

const messages = {
  unknown: {
    en: '{program} {version} does not have {key} yet.',
    'zh-cn': '{program} {version} 尚没有 {key}。',
  },
  later: {
    en: '{program} {version} does not have {key} yet: it came with {since}.',
    'zh-cn': '{program} {version} 尚没有 {key}：自 {since} 起才有。',
  },
  patch: {
    en: '{program} {version} does not have {key}: {since} brought it to an older line, and a later release to the newer ones.',
    'zh-cn':
      '{program} {version} 没有 {key}：{since} 只为更早的系列加入了该配置项，较新的系列在更晚的版本才有。',
  },
} as const;

function originOf(since: string | undefined, version: string): keyof typeof messages {
  if (since === undefined || since === 'master') return 'unknown';
  return atLeast(version, since) ? 'patch' : 'later';
}

export const notYet: Rule = {
  code: 'config/not-yet',
  severity: 'error',
  onFragments: true,
  title: {
    en: 'A configuration key that this version does not have yet',
    'zh-cn': '当前版本尚不支持的配置项',
  },
  why: {
    en: 'The key came with a later release, or with a later patch of this line: to this version it is unknown. \
TiKV (and TiDB before v6.2) refuses it in TiUP’s config check, except below `raftstore` and `raft-engine`; the others ignore it, but for TiFlash, \
which does not start with an unknown setting in its default profile. If the version is unknown, this is \
information.',
    'zh-cn':
      '该配置项由更晚的版本（或同系列更晚的补丁版本）引入，对当前版本来说是未知的。TiUP 检查配置时 TiKV\
（以及 v6.2 之前的 TiDB）会拒绝（`raftstore` 和 `raft-engine` 下的除外）；其他组件忽略，但 TiFlash 默认 profile 中有未知设置时无法启动。没有文件说明版本时仅作提示。',
  },
  sources: ['tikv/tikv: components/server/src/setup.rs, ensure_no_unrecognized_config'],
  example: {
    bad: exampleWith('v6.1.0', 'tikv:\n  memory-usage-limit: 8GiB\n  in-memory-engine.enable: true'),
    good: exampleWith('v8.5.7', 'tikv:\n  memory-usage-limit: 8GiB\n  in-memory-engine.enable: true'),
  },
  check: eachSetting(({ entry, key }, config) => {
    if (!hasRelease(config)) return undefined;
    if (key.presence(config.version) !== 'not-yet' || ofDisaggregation.test(entry.key)) return undefined;
    return {
      at: entry.pair.key,
      template: messages[originOf(key.since, config.version)],
      args: {
        program: programName(config.component),
        version: config.version,
        key: entry.key,
        since: key.since ?? '',
      },
      severity: byVersion(config, unknownSeverity(config, entry.key)),
      fixes: removalFixes({ entry }, config),
    };
  }),
};
