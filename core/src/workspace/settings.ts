/** Applies the settings files of folders, and decides which findings they silence. */
import { parseFile } from '../base/text/parse';
import { isSettings, readSettings } from '../input/formats/settings/read';
import type { Ignore, Settings } from '../input/formats/settings/settings';
import type { Governed, InputFile } from './files';
import { matchesPath } from './path-pattern';
import type { Silenced } from './suppress';

/** The parsed settings files, by path. */
export type SettingsByPath = ReadonlyMap<string, Settings>;

/** Returns the settings among the files of a run. The caller needs them for its language and its exit code. */
export function settingsAmong(files: readonly InputFile[]): SettingsByPath {
  return new Map(
    files
      .filter(({ path }) => isSettings(path))
      .map(({ path, text }) => [path, readSettings(parseFile(path, text)).settings]),
  );
}

/** Returns a predicate for the findings that a file's settings silence. Without `today` (`2027-06-30`), none expire. */
export function silencedBySettings(
  governed: readonly Governed[],
  settings: SettingsByPath,
  today: string | undefined,
): Silenced {
  const entries = governed.flatMap(({ by, within }) =>
    (settings.get(by)?.ignore ?? []).filter(
      (entry) => !hasEnded(entry, today) && (entry.path === undefined || matchesPath(entry.path, within)),
    ),
  );
  if (entries.length === 0) return () => false;
  return ({ code }) => entries.some((entry) => matchesCode(entry.code, code));
}

/** Returns a value from the nearest settings file that defines it. */
export function settled<T>(
  governed: readonly Governed[],
  settings: SettingsByPath,
  of: (settings: Settings) => T | undefined,
): T | undefined {
  for (const { by } of governed) {
    const found = settings.get(by);
    const value = found === undefined ? undefined : of(found);
    if (value !== undefined) return value;
  }
  return undefined;
}

/** Returns true if an ignore entry has expired. The dates are in ISO format, so they compare as text. */
export function hasEnded({ until }: Ignore, today: string | undefined): boolean {
  return until !== undefined && today !== undefined && until.date < today;
}

function matchesCode(pattern: string, code: string): boolean {
  return pattern.endsWith('/*') ? code.startsWith(pattern.slice(0, -1)) : code === pattern;
}
