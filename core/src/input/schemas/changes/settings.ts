/** Looks up the change class of a setting, and of one particular change of its value. */

import { parseReadableSize } from '../../../base/units/bytes';
import { type ConfigComponent, type ConfigKey, configKey } from '../config/catalogue';
import { type Direction, lookUp, type Rows, restart, type SettingClass } from './change-class';
import { pdRows, ticdcRows, tidbRows, tiproxyRows } from './server-settings';
import { proxyRows, tiflashRows, tikvRows } from './storage-settings';

/** The rows of each component. They are functions, so that no table is built at start-up. */
export const settingRows: Readonly<Record<ConfigComponent, () => Rows>> = {
  pd: pdRows,
  tidb: tidbRows,
  tikv: tikvRows,
  tiflash: tiflashRows,
  'tiflash-learner': proxyRows,
  tiproxy: tiproxyRows,
  ticdc: ticdcRows,
};

/**
 * Returns a key's class, or undefined if the catalogue lacks the key. A map's entry, such as a label, has the map's
 * class.
 */
export function settingClass(component: ConfigComponent, path: string): SettingClass | undefined {
  const key = configKey(component, path) ?? mapAbove(component, path);
  const found = key && lookUp(settingRows[component](), key.key);
  // TiFlash's proxy inherits TiKV's keys, but can change only its own keys online.
  const isOnline = key?.online === true && key.component === component;
  return found?.how === 'restart' && isOnline ? { ...found, how: 'online' } : found;
}

function mapAbove(component: ConfigComponent, path: string): ConfigKey | undefined {
  const end = path.lastIndexOf('.');
  if (end < 0) return undefined;
  const key = configKey(component, path.slice(0, end)) ?? mapAbove(component, path.slice(0, end));
  return key?.type === 'object' ? key : undefined;
}

/**
 * The text of a value before and after a change, or undefined if the file does not set it. List items are joined by
 * commas.
 */
export interface Values {
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** Returns the class of one change of a key in a version. Returns undefined if the key or a decisive default is unknown. */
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

/**
 * Returns the class for these two values. Returns undefined if it is doubtful, or depends on an unknown default
 * (`usual`).
 */
export function classInDirection(
  found: SettingClass,
  written: Values,
  usual: string | undefined,
): SettingClass | undefined {
  const inForce = { before: written.before ?? usual, after: written.after ?? usual };
  const { except, isDoubtful } = found;
  const isFree = except !== undefined && matchesDirection(except, except === 'taken-out' ? written : inForce);
  if (isFree) return restart(found.source, found.needs);
  return isFree === undefined || isDoubtful ? undefined : found;
}

function amountOf(text: string): number {
  return parseReadableSize(text) ?? Number(text);
}

function matchesDirection(direction: Direction, { before, after }: Values): boolean | undefined {
  const isKnown = before !== undefined && after !== undefined;
  switch (direction) {
    // If Titan has no fixed default, it is on for a new store, and an existing store keeps its current state.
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
