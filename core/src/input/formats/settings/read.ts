/** Reads `.regionwise.yaml`. Invalid values become findings, and valid values are used. */

import { present } from '../../../base/collections/present';
import type { Finding } from '../../../base/findings/finding';
import { languages } from '../../../base/messages/catalogues';
import { tr } from '../../../base/messages/message';
import type { MapNode, ParsedFile } from '../../../base/text/tree/node';
import { asMap, find, firstToken } from '../../../base/text/tree/walk';
import { TypedMapReader } from '../plan/reader';
import { codesOf, schemaError } from '../schema/messages';
import { validate } from '../schema/validate';
import { settingsTree } from './keys';
import type { FolderSettings, Ignore } from './settings';

export const settingsCodes = codesOf('settings');

const messages = {
  noCode: tr('An entry of `ignore` needs `code`: the finding to silence, such as labels/value-slip'),
  noDate: tr('“{text}” is not a date; write it as in 2027-06-30'),
};

export interface SettingsFile {
  readonly settings: FolderSettings;
  readonly findings: readonly Finding[];
}

/** Returns whether a path is a settings file. Only the name decides. */
export function isSettings(path: string): boolean {
  return /(?:^|\/)\.regionwise\.ya?ml$/.test(path);
}

export function readSettings(parsed: ParsedFile): SettingsFile {
  const root = parsed.documents[0]?.root;
  const reader = new TypedMapReader(asMap(root), settingsTree);
  const ignoreResults = reader.items('ignore', readIgnore);
  const settings = present<FolderSettings>({
    ignore: ignoreResults.flatMap(({ ignore }) => ignore ?? []),
    failOn: reader.word('failOn', ['error', 'warning', 'information', 'hint', 'never'] as const)?.value,
    // A version such as `8.5.0` gets the prefix `v`.
    clusterVersion: reader.text('clusterVersion')?.value.replace(/^\d/, 'v$&'),
    language: reader.word('language', languages)?.value,
  });
  const findings = validate(root, settingsTree, settingsCodes, '.regionwise.yaml');
  return { settings, findings: [...findings, ...ignoreResults.flatMap((result) => result.findings)] };
}

interface IgnoreResult {
  /**
   * The entry of `ignore`. Undefined if any part is invalid, because silencing more than the user meant would hide
   * mistakes.
   */
  readonly ignore: Ignore | undefined;
  readonly findings: readonly Finding[];
}

function readIgnore(reader: TypedMapReader, map: MapNode): IgnoreResult {
  const [code, path, until] = ['code', 'path', 'until'].map((key) => reader.text(key));
  const findings: Finding[] = [];
  if (find(map, 'code') === undefined)
    findings.push(schemaError(settingsCodes.value, firstToken(map), messages.noCode));
  if (until !== undefined && !isExistingDate(until.value))
    findings.push(schemaError(settingsCodes.value, until.at, messages.noDate, { text: until.value }));
  // The reader returns undefined for an invalid value, so such a key is in the map but has no text.
  const hasInvalidRestriction = ['path', 'until'].some((key) => find(map, key) && !reader.text(key));
  if (code === undefined || hasInvalidRestriction || findings.length > 0)
    return { ignore: undefined, findings };
  const ignore = present<Ignore>({
    code: code.value,
    codeAt: code.at,
    path: path?.value,
    until: until && { date: until.value, at: until.at },
  });
  return { ignore, findings };
}

/** Returns whether a date in the form `YYYY-MM-DD` exists. `2027-02-30` does not. */
function isExistingDate(text: string): boolean {
  const [year = 0, month = 0, day = 0] = text.split('-').map(Number);
  const isLeapYear = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const daysInMonth = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return day >= 1 && day <= (daysInMonth[month - 1] ?? 0);
}
