/**
 * What must hold before encryption at rest changes. The restart itself refuses a key that does not open the data.
 * Sources: docs.pingcap.com, encryption-at-rest; tikv/pd, pkg/encryption/key_manager.go.
 */

import { roleName } from '../../../base/facts/roles';
import { type Message, message, type Template } from '../../../base/messages/message';
import { encryptionPrefix, methodKey } from '../../actions/encryption/master-key';
import type { SettingChange } from '../difference/settings';

const conditions = {
  readable: {
    en: 'Every {role} can read the new master key, also after a reboot. A key file holds 64 hex digits and a line end.',
    'zh-cn':
      '每个 {role} 都能读取新的主密钥，机器重启后也是如此。密钥文件的内容为 64 位十六进制字符加一个换行符。',
  },
  on: {
    en: 'The master key has a backup: {role} needs it from now on. Only data that is written from now on is encrypted.',
    'zh-cn': '主密钥已备份：此后 {role} 启动都需要它。只有此后写入的数据才会加密。',
  },
  off: {
    en: 'The master key stays readable: {role} needs it for the data that is encrypted already.',
    'zh-cn': '主密钥保持可读：{role} 仍需要它来读取已加密的数据。',
  },
  rotation: {
    en: 'The old master key stays readable until every {role} has restarted. A rollback needs both keys, and swaps them.',
    'zh-cn': '在所有 {role} 重启完成之前，旧主密钥保持可读。回退时需要新旧两个密钥，并将二者对调。',
  },
  rotationOfPd: {
    en: 'The old master key stays readable on every PD member until PD’s leader logs “saved encryption keys” after the last restart. While the method is plaintext, PD may keep the old key in use.',
    'zh-cn':
      '在最后一次重启后 PD leader 输出日志“saved encryption keys”之前，旧主密钥在每个 PD 成员上保持可读。加密方法为 plaintext 时，PD 可能一直沿用旧密钥。',
  },
  rotated: {
    en: 'Every {role} has restarted since the last rotation. One that has not still needs the previous master key.',
    'zh-cn': '上次轮换主密钥之后，每个 {role} 都已重启过。未重启过的节点仍需要之前的主密钥。',
  },
} satisfies Record<string, Template>;

const undoing = {
  on: {
    en: 'Keep the master key, set the method to plaintext, and restart again. Without the key the stores do not start.',
    'zh-cn': '保留主密钥，将加密方法设为 plaintext 后再次重启。缺少该密钥时 store 无法启动。',
  },
  rotation: {
    en: 'Write the old values, name the new key in previous-master-key, and restart again. With the old key alone the stores do not start.',
    'zh-cn': '写回原值，在 previous-master-key 中指定新密钥，然后再次重启。仅有旧密钥时 store 无法启动。',
  },
} satisfies Record<string, Template>;

/** How a restart with these settings is taken back, where the old values are not enough. */
export function encryptionUndo(settings: readonly SettingChange[]): Template | undefined {
  const keys = settings.filter(
    ({ role, key }) => role !== 'pd' && key.startsWith(`${encryptionPrefix}master-key.`),
  );
  if (keys.every(({ after }) => after === undefined)) return undefined;
  const isFirst = keys.some(
    ({ key, before = 'plaintext' }) => key.endsWith('.type') && before === 'plaintext',
  );
  if (isFirst) return undoing.on;
  return settings.some(({ key }) => key.startsWith(`${encryptionPrefix}previous-master-key.`))
    ? undoing.rotation
    : undefined;
}

/** For the step that restarts one role with these settings. */
export function encryptionConditions(settings: readonly SettingChange[]): Message[] {
  const changesOf = (name: string) => settings.filter(({ key }) => key.startsWith(encryptionPrefix + name));
  const [keys, methods] = [changesOf('master-key.'), changesOf(methodKey)];
  const role = settings[0]?.role ?? 'tikv';
  const encrypts = (method = 'plaintext') => method !== 'plaintext';
  const hadKey = keys.some(({ before }) => before !== undefined);
  const rows: readonly (readonly [Template, boolean])[] = [
    [conditions.readable, keys.some(({ after }) => after !== undefined)],
    [conditions.on, methods.some(({ before, after }) => !encrypts(before) && encrypts(after))],
    [conditions.off, methods.some(({ before, after }) => encrypts(before) && !encrypts(after))],
    [role === 'pd' ? conditions.rotationOfPd : conditions.rotation, hadKey],
    [conditions.rotated, changesOf('previous-master-key.').some(({ before }) => before !== undefined)],
  ];
  return rows.flatMap(([template, applies]) => (applies ? message(template, { role: roleName(role) }) : []));
}
