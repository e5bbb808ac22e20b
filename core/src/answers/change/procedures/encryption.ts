/**
 * Provides the preconditions and the rollback text for a change to encryption at rest. A master key that cannot decrypt
 * the data is refused elsewhere, by the restart action. Sources: docs.pingcap.com, encryption-at-rest; tikv/pd,
 * pkg/encryption/key_manager.go.
 */

import { roleName } from '../../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import type { SettingChange } from '../../../model/difference/settings';
import { encryptionPrefix, methodKey } from '../../actions/encryption/master-key';

const conditions = {
  readable: tr(
    'Every {role} can read the new master key, also after a reboot. A key file holds 64 hex digits and a line end.',
  ),
  on: tr(
    'The master key has a backup: {role} needs it from now on. Only data that is written from now on is encrypted.',
  ),
  off: tr('The master key stays readable: {role} needs it for the data that is encrypted already.'),
  rotation: tr(
    'The old master key stays readable until every {role} has restarted. A rollback needs both keys, and swaps them.',
  ),
  rotationOfPd: tr(
    'The old master key stays readable on every PD member until PD’s leader logs “saved encryption keys” after the last restart. While the method is plaintext, PD may keep the old key in use.',
  ),
  rotated: tr(
    'Every {role} has restarted since the last rotation. One that has not still needs the previous master key.',
  ),
};

const undoTexts = {
  on: tr(
    'Keep the master key, set the method to plaintext, and restart again. Without the key the stores do not start.',
  ),
  rotation: tr(
    'Write the old values, name the new key in previous-master-key, and restart again. With the old key alone the stores do not start.',
  ),
};

/** Returns the rollback text for a restart with these settings, or undefined if restoring the old values is enough. */
export function encryptionUndo(settings: readonly SettingChange[]): Template | undefined {
  const masterKeyChanges = settings.filter(
    ({ role, key }) => role !== 'pd' && key.startsWith(`${encryptionPrefix}master-key.`),
  );
  if (masterKeyChanges.every(({ after }) => after === undefined)) return undefined;
  const isFirstMasterKey = masterKeyChanges.some(
    ({ key, before = 'plaintext' }) => key.endsWith('.type') && before === 'plaintext',
  );
  if (isFirstMasterKey) return undoTexts.on;
  return settings.some(({ key }) => key.startsWith(`${encryptionPrefix}previous-master-key.`))
    ? undoTexts.rotation
    : undefined;
}

/** Returns the preconditions of the step that restarts one role with these settings. */
export function encryptionConditions(settings: readonly SettingChange[]): Message[] {
  const changesOf = (name: string) => settings.filter(({ key }) => key.startsWith(encryptionPrefix + name));
  const [masterKeyChanges, methodChanges] = [changesOf('master-key.'), changesOf(methodKey)];
  const role = settings[0]?.role ?? 'tikv';
  const encrypts = (method = 'plaintext') => method !== 'plaintext';
  const hadKey = masterKeyChanges.some(({ before }) => before !== undefined);
  const candidates: readonly (readonly [Template, boolean])[] = [
    [conditions.readable, masterKeyChanges.some(({ after }) => after !== undefined)],
    [conditions.on, methodChanges.some(({ before, after }) => !encrypts(before) && encrypts(after))],
    [conditions.off, methodChanges.some(({ before, after }) => encrypts(before) && !encrypts(after))],
    [role === 'pd' ? conditions.rotationOfPd : conditions.rotation, hadKey],
    [conditions.rotated, changesOf('previous-master-key.').some(({ before }) => before !== undefined)],
  ];
  return candidates.flatMap(([template, applies]) =>
    applies ? message(template, { role: roleName(role) }) : [],
  );
}
