/** The class of a setting, and of one change of its value. */

import { parseReadableSize } from '../../../base/units/bytes';
import { type ConfigComponent, type ConfigKey, configKey } from '../config/catalogue';
import { type Direction, lookUp, type Rows, restart, type SettingClass } from './change-class';
import { pdRows, ticdcRows, tidbRows, tiproxyRows } from './server-settings';
import { proxyRows, tiflashRows, tikvRows } from './storage-settings';

/** Functions, so that nothing is built at the start. */
export const settingRows: Readonly<Record<ConfigComponent, () => Rows>> = {
  pd: pdRows,
  tidb: tidbRows,
  tikv: tikvRows,
  tiflash: tiflashRows,
  'tiflash-learner': proxyRows,
  tiproxy: tiproxyRows,
  ticdc: ticdcRows,
};

/** How a key changes. An entry of a map, such as a label, has the class of the map. Undefined for a key that the catalogue lacks. */
export function settingClass(component: ConfigComponent, path: string): SettingClass | undefined {
  const key = configKey(component, path) ?? mapAbove(component, path);
  const found = key && lookUp(settingRows[component](), key.key);
  // TiFlash's proxy has TiKV's keys, but takes only its own online.
  const isOnline = key?.online === true && key.component === component;
  return found?.how === 'restart' && isOnline ? { ...found, how: 'online' } : found;
}

function mapAbove(component: ConfigComponent, path: string): ConfigKey | undefined {
  const end = path.lastIndexOf('.');
  if (end < 0) return undefined;
  const key = configKey(component, path.slice(0, end)) ?? mapAbove(component, path.slice(0, end));
  return key?.type === 'object' ? key : undefined;
}

/** The texts of a value; undefined where the file leaves it to the default. The items of a list are apart by commas. */
export interface Values {
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** How this change of a key goes in a cluster of that version. Undefined where the key, or a default that decides, is unknown. */
export function classOfChange(
  component: ConfigComponent,
  path: string,
  written: Values,
  version: string,
): SettingClass | undefined {
  const found = settingClass(component, path);
  const usual = configKey(component, path)?.fallback(version)?.toString();
  return found && classInDirection(found, written, usual);
}

/** The class that holds for these two values. Undefined where it is doubtful, or where an unknown `usual` value decides. */
export function classInDirection(
  found: SettingClass,
  written: Values,
  usual: string | undefined,
): SettingClass | undefined {
  const inForce = { before: written.before ?? usual, after: written.after ?? usual };
  const { except, isDoubtful } = found;
  const isFree = except !== undefined && goes(except, except === 'taken-out' ? written : inForce);
  if (isFree) return restart(found.source, found.needs);
  return isFree === undefined || isDoubtful ? undefined : found;
}

function amountOf(text: string): number {
  return parseReadableSize(text) ?? Number(text);
}

function goes(direction: Direction, { before, after }: Values): boolean | undefined {
  const isKnown = before !== undefined && after !== undefined;
  switch (direction) {
    // Where Titan has no default, a new store has it on, and a store without the key keeps what it had.
    case 'switched-on':
      return before?.toLowerCase() === 'false' || after?.toLowerCase() !== 'false';
    case 'raised':
      return isKnown ? amountOf(after) >= amountOf(before) : undefined;
    case 'appended':
      return isKnown ? `${after},`.startsWith(`${before},`) : undefined;
    case 'first-set':
      return !before;
    case 'replaced':
      return Boolean(before) === Boolean(after);
    case 'taken-out':
      return after === undefined;
  }
}
