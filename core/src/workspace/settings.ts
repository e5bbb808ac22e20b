/** Applies Regionwise's settings files, and decides which findings their `ignore` entries silence. */

import { parseFile } from '../base/text/parse';
import { isSettings, readSettings } from '../input/formats/settings/read';
import type { FolderSettings, Ignore } from '../input/formats/settings/settings';
import type { Governed, InputFile } from './files';
import { matchesPath } from './path-pattern';
import type { Silenced } from './suppress';

/** The parsed settings files, by path. */
export type SettingsByPath = ReadonlyMap<string, FolderSettings>;

/** Parses the settings files among `files`. A caller needs them early, to choose the language and the exit code. */
export function settingsAmong(files: readonly InputFile[]): SettingsByPath {
  return new Map(
    files
      .filter(({ path }) => isSettings(path))
      .map(({ path, text }) => [path, readSettings(parseFile(path, text)).settings]),
  );
}

/**
 * Returns a predicate that is true for the silenced findings of one file. `governed` lists the settings files that
 * apply to the file. `today` is a date such as `2027-06-30`. Without it, no `ignore` entry expires.
 */
export function silencedBySettings(
  governed: readonly Governed[],
  settings: SettingsByPath,
  today: string | undefined,
): Silenced {
  // `by` is the path of a settings file. `within` is the checked file's path, relative to that settings file's folder.
  const entries = governed.flatMap(({ by, within }) =>
    (settings.get(by)?.ignore ?? []).filter(
      (entry) => !hasExpired(entry, today) && (entry.path === undefined || matchesPath(entry.path, within)),
    ),
  );
  if (entries.length === 0) return () => false;
  return ({ code }) => entries.some((entry) => matchesCode(entry.code, code));
}

/** Returns a value from the nearest settings file that defines it. */
export function nearestSetting<T>(
  governed: readonly Governed[],
  settings: SettingsByPath,
  pick: (settings: FolderSettings) => T | undefined,
): T | undefined {
  for (const { by } of governed) {
    const fileSettings = settings.get(by);
    const value = fileSettings === undefined ? undefined : pick(fileSettings);
    if (value !== undefined) return value;
  }
  return undefined;
}

/** Returns true if an ignore entry has expired. The dates are in ISO format, so they compare as text. */
export function hasExpired({ until }: Ignore, today: string | undefined): boolean {
  return until !== undefined && today !== undefined && until.date < today;
}

function matchesCode(pattern: string, code: string): boolean {
  return pattern.endsWith('/*') ? code.startsWith(pattern.slice(0, -1)) : code === pattern;
}
