/**
 * Looks up a setting's *change class*: whether a running cluster can change it online, with a restart, by a procedure,
 * or never. The class may depend on the values. For example, raising a value may be easier than lowering it.
 */

import { parseReadableSize } from '../../../base/units/bytes';
import { type ConfigComponent, type ConfigKey, configKey } from '../config/catalogue';
import {
  type ChangeDirection,
  type ChangeRows,
  findChangeClass,
  restart,
  type SettingClass,
} from './change-class';
import { pdRows, ticdcRows, tidbRows, tiproxyRows } from './server-settings';
import { proxyRows, tiflashRows, tikvRows } from './storage-settings';

/** Each component's table of key patterns and their classes. The tables are functions, so that none is built at start-up. */
export const settingRows: Readonly<Record<ConfigComponent, () => ChangeRows>> = {
  pd: pdRows,
  tidb: tidbRows,
  tikv: tikvRows,
  tiflash: tiflashRows,
  'tiflash-learner': proxyRows,
  tiproxy: tiproxyRows,
  ticdc: ticdcRows,
};

/**
 * Returns a key's class, or undefined if the catalogue of configuration keys lacks it. A key inside a map-valued
 * setting, such as a label, has the class of that setting.
 */
export function settingClass(component: ConfigComponent, path: string): SettingClass | undefined {
  const key = configKey(component, path) ?? enclosingMapKey(component, path);
  const keyClass = key && findChangeClass(settingRows[component](), key.key);
  // A key that the catalogue marks as `online` needs no restart. TiFlash's proxy (`tiflash-learner`) inherits keys from
  // TiKV, but cannot change those online.
  const isOnline = key?.online === true && key.component === component;
  return keyClass?.how === 'restart' && isOnline ? { ...keyClass, how: 'online' } : keyClass;
}

/** Returns the map-valued setting that contains `path`, if there is one. */
export function enclosingMapKey(component: ConfigComponent, path: string): ConfigKey | undefined {
  const end = path.lastIndexOf('.');
  if (end < 0) return undefined;
  const key = configKey(component, path.slice(0, end)) ?? enclosingMapKey(component, path.slice(0, end));
  return key?.type === 'object' ? key : undefined;
}

/**
 * The text of a value before and after a change, or undefined if the file does not set it. List items are joined by
 * commas.
 */
export interface ChangedValues {
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/**
 * Returns the class of one change of a key, using the key's default in `version`. Returns undefined if the key is
 * unknown, or if the files do not show enough to decide.
 */
export function classOfChange(
  component: ConfigComponent,
  path: string,
  written: ChangedValues,
  version: string,
): SettingClass | undefined {
  const keyClass = settingClass(component, path);
  const defaultValue = configKey(component, path)?.defaultIn(version)?.toString();
  return keyClass && classInDirection(keyClass, written, defaultValue);
}

/**
 * Returns the class of a change between two values. The key's class may name an exception (`except`): a direction of
 * change, such as raising the value, for which a restart is enough. Returns undefined if the direction depends on
 * an unknown default.
 */
function classInDirection(
  keyClass: SettingClass,
  written: ChangedValues,
  defaultValue: string | undefined,
): SettingClass | undefined {
  const effective = { before: written.before ?? defaultValue, after: written.after ?? defaultValue };
  const { except } = keyClass;
  // Only the written values show whether a key was removed from the file (`taken-out`), so that test ignores the
  // default.
  const isRestartEnough =
    except !== undefined && matchesDirection(except, except === 'taken-out' ? written : effective);
  if (isRestartEnough) return restart(keyClass.source, keyClass.needs);
  return isRestartEnough === undefined ? undefined : keyClass;
}

export function amountOf(text: string): number {
  return parseReadableSize(text) ?? Number(text);
}

/** Returns whether a change has this direction, or undefined if that depends on an unknown value. */
export function matchesDirection(
  direction: ChangeDirection,
  { before, after }: ChangedValues,
): boolean | undefined {
  const areBothKnown = before !== undefined && after !== undefined;
  switch (direction) {
    // Only an explicit `false` means off. A key without a fixed default, such as Titan's `enabled`, may be unset. A new
    // store then has it on, and an existing store keeps its current state.
    case 'switched-on':
      return before?.toLowerCase() === 'false' || after?.toLowerCase() !== 'false';
    case 'raised':
      return areBothKnown ? amountOf(after) >= amountOf(before) : undefined;
    case 'appended':
      return areBothKnown ? `${after},`.startsWith(`${before},`) : undefined;
    case 'first-set':
      return !before;
    case 'replaced':
      return Boolean(before) === Boolean(after);
    case 'taken-out':
      return after === undefined;
  }
}
