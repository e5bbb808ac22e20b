/** Reads `.regionwise.yaml`. Invalid values become findings, and valid values are used. */

import { present } from '../../../base/collections/present';
import type { Finding } from '../../../base/findings/finding';
import { languages } from '../../../base/messages/catalogues';
import { tr } from '../../../base/messages/message';
import type { MapNode, ParsedFile } from '../../../base/text/tree/node';
import { asMap, find, firstToken } from '../../../base/text/tree/walk';
import { Reader } from '../plan/reader';
import { codesOf, schemaError } from '../schema/messages';
import { validate } from '../schema/validate';
import { settingsTree } from './keys';
import type { Ignore, Settings } from './settings';

export const settingsCodes = codesOf('settings');

const words = {
  noCode: tr('An entry of `ignore` needs `code`: the finding to silence, such as labels/value-slip'),
  noDate: tr('“{text}” is not a date; write it as in 2027-06-30'),
};

export interface SettingsFile {
  readonly settings: Settings;
  readonly findings: readonly Finding[];
}

/** Returns whether a path is a settings file. Only the name decides. */
export function isSettings(path: string): boolean {
  return /(?:^|\/)\.regionwise\.ya?ml$/.test(path);
}

export function readSettings(parsed: ParsedFile): SettingsFile {
  const root = parsed.documents[0]?.root;
  const at = new Reader(asMap(root), settingsTree);
  const ignores = at.items('ignore', readIgnore);
  const settings = present<Settings>({
    ignore: ignores.flatMap(({ ignore }) => ignore ?? []),
    failOn: at.word('failOn', ['error', 'warning', 'information', 'hint', 'never'] as const)?.value,
    clusterVersion: at.text('clusterVersion')?.value.replace(/^\d/, 'v$&'),
    language: at.word('language', languages)?.value,
  });
  const findings = validate(root, settingsTree, settingsCodes, '.regionwise.yaml');
  return { settings, findings: [...findings, ...ignores.flatMap((one) => one.findings)] };
}

interface ReadIgnore {
  /** Undefined if any part is invalid, because silencing more than the user meant would hide mistakes. */
  readonly ignore: Ignore | undefined;
  readonly findings: readonly Finding[];
}

function readIgnore(at: Reader, map: MapNode): ReadIgnore {
  const [code, path, until] = ['code', 'path', 'until'].map((key) => at.text(key));
  const findings: Finding[] = [];
  if (find(map, 'code') === undefined)
    findings.push(schemaError(settingsCodes.value, firstToken(map), words.noCode));
  if (until !== undefined && !isDay(until.value))
    findings.push(schemaError(settingsCodes.value, until.at, words.noDate, { text: until.value }));
  const isBroken = ['path', 'until'].some((key) => find(map, key) && !at.text(key));
  if (code === undefined || isBroken || findings.length > 0) return { ignore: undefined, findings };
  const ignore = present<Ignore>({
    code: code.value,
    codeAt: code.at,
    path: path?.value,
    until: until && { date: until.value, at: until.at },
  });
  return { ignore, findings };
}

/** Returns whether a date in the form `YYYY-MM-DD` exists. `2027-02-30` does not. */
function isDay(text: string): boolean {
  const [year = 0, month = 0, day = 0] = text.split('-').map(Number);
  const leap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const days = [31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return day >= 1 && day <= (days[month - 1] ?? 0);
}
