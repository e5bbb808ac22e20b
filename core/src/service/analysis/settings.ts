/** The settings of folders: which findings they silence, and what is wrong with them. */
import type { Finding } from '../../base/findings/finding';
import { nearest } from '../../base/findings/nearest';
import { message, type Template } from '../../base/messages/message';
import { parseFile } from '../../base/text/parse';
import { said, tell } from '../../input/formats/schema/said';
import { isSettings, readSettings, settingsCodes } from '../../input/formats/settings/read';
import type { Ignore, Settings } from '../../input/formats/settings/settings';
import { documented } from '../../rules/documented';
import type { Governed, InputFile } from './files';
import { matchesPath } from './path-pattern';
import type { Silenced } from './suppress';

/** A file of settings as it was read, by its path. */
export type SettingsByPath = ReadonlyMap<string, Settings>;

/** The settings among the files of a run, for what the caller does by them: its language, its exit code. */
export function settingsAmong(files: readonly InputFile[]): SettingsByPath {
  return new Map(
    files
      .filter(({ path }) => isSettings(path))
      .map(({ path, text }) => [path, readSettings(parseFile(path, text)).settings]),
  );
}

const expired: Template = {
  en: 'This entry ended on {date}, and {code} is reported again. Remove the entry, or give it a new date.',
  'zh-cn': '此条目已于 {date} 到期：{code} 会重新提示。请删除该条目，或设定新的日期。',
};

/** Whether the settings over a file silence a finding in it. `today`: `2027-06-30`; without it, nothing ends. */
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

/** The first of the settings over a file, nearest first, that says a thing. */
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

/** Entries that have ended, and codes that no finding has. */
export function settingsFindings(settings: SettingsByPath, today: string | undefined): Finding[] {
  return [...settings.values()].flatMap(({ ignore }) =>
    ignore.flatMap((entry) => [...endedFinding(entry, today), ...codeFinding(entry)]),
  );
}

function endedFinding(entry: Ignore, today: string | undefined): Finding[] {
  const { until, code } = entry;
  if (until === undefined || !hasEnded(entry, today)) return [];
  const { at, date } = until;
  const said = message(expired, { date, code });
  return [{ code: 'settings/expired', severity: 'information', message: said, at, related: [], fixes: [] }];
}

function codeFinding({ code, codeAt }: Ignore): Finding[] {
  const codes = documented.map((known) => known.code);
  const families = [...new Set(codes.map((known) => `${known.split('/')[0]}/*`))];
  if (codes.includes(code) || families.includes(code)) return [];
  const known = '`regionwise explain`';
  const near = nearest(code, [...codes, ...families]);
  if (near === undefined)
    return [tell(settingsCodes.value, codeAt, said.badWord.plain, { text: code, known })];
  return [tell(settingsCodes.value, codeAt, said.badWord.near, { text: code, known, near })];
}

/** Days are written so that their order is the order of the text. */
function hasEnded({ until }: Ignore, today: string | undefined): boolean {
  return until !== undefined && today !== undefined && until.date < today;
}

function matchesCode(pattern: string, code: string): boolean {
  return pattern.endsWith('/*') ? code.startsWith(pattern.slice(0, -1)) : code === pattern;
}
