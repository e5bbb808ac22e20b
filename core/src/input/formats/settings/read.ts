/** Reads `.regionwise.yaml`. What is wrong is a finding; what is right is used. */

import type { Finding, Severity } from '../../../base/findings/finding';
import { languages } from '../../../base/messages/catalogues';
import { tr } from '../../../base/messages/message';
import type { MapNode, ParsedFile, ScalarNode } from '../../../base/text/tree/node';
import { asMap, find, firstToken, itemsAt, scalarAt, textAt } from '../../../base/text/tree/walk';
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

/** Settings are known by their name alone: they hold for a folder because they are called so. */
export function isSettings(path: string): boolean {
  return /(?:^|\/)\.regionwise\.ya?ml$/.test(path);
}

export function readSettings(parsed: ParsedFile): SettingsFile {
  const root = parsed.documents[0]?.root;
  const map = asMap(root);
  const items = itemsAt(map, 'ignore').map(asMap);
  const read = items.flatMap((item) => (item === undefined ? [] : [readIgnore(item)]));
  const findings = [...validate(root, settingsTree, settingsCodes, '.regionwise.yaml')];
  const failOn = wordAt(map, 'failOn', ['error', 'warning', 'information', 'hint', 'never'] as const);
  const language = wordAt(map, 'language', languages);
  const version = validText(map, 'clusterVersion')?.text;
  const settings: Settings = {
    ignore: read.flatMap(({ ignore }) => (ignore === undefined ? [] : [ignore])),
    ...(failOn === undefined ? {} : { failOn: failOn satisfies Severity | 'never' }),
    ...(version === undefined ? {} : { clusterVersion: /^\d/.test(version) ? `v${version}` : version }),
    ...(language === undefined ? {} : { language }),
  };
  return { settings, findings: [...findings, ...read.flatMap((one) => one.findings)] };
}

interface ReadIgnore {
  /** Absent where a part cannot be read: silencing more than was meant would hide mistakes. */
  readonly ignore: Ignore | undefined;
  readonly findings: readonly Finding[];
}

function readIgnore(map: MapNode): ReadIgnore {
  const code = validText(map, 'code', 'ignore[].code');
  const path = validText(map, 'path', 'ignore[].path');
  const until = validText(map, 'until', 'ignore[].until');
  const findings: Finding[] = [];
  if (find(map, 'code') === undefined)
    findings.push(schemaError(settingsCodes.value, firstToken(map), words.noCode));
  const noDay = until !== undefined && !isDay(until.text);
  if (noDay) findings.push(schemaError(settingsCodes.value, until, words.noDate, { text: until.text }));
  const broken = (key: string, value: ScalarNode | undefined) =>
    find(map, key) !== undefined && value === undefined;
  if (code === undefined || broken('path', path) || broken('until', until) || noDay)
    return { ignore: undefined, findings };
  const ignore: Ignore = {
    code: code.text,
    codeAt: code,
    ...(path === undefined ? {} : { path: path.text }),
    ...(until === undefined ? {} : { until: { date: until.text, at: until } }),
  };
  return { ignore, findings };
}

/** The value of a key where the row's pattern takes it; the rows tell where it does not. */
function validText(map: MapNode | undefined, key: string, row = key): ScalarNode | undefined {
  const scalar = scalarAt(map, key);
  const spec = row === key ? settingsTree.children.get(key) : ignoreKey(key);
  const type = spec?.spec?.type;
  if (scalar === undefined || scalar.text === '' || type?.kind !== 'text') return undefined;
  return type.pattern === undefined || type.pattern.test(scalar.text) ? scalar : undefined;
}

function ignoreKey(key: string) {
  return settingsTree.children.get('ignore')?.item?.children.get(key);
}

function wordAt<T extends string>(
  map: MapNode | undefined,
  key: string,
  allowed: readonly T[],
): T | undefined {
  const text = textAt(map, key);
  return allowed.find((word) => word === text);
}

/** Whether `2027-02-30` is a day: of a shape that the pattern has taken. */
function isDay(text: string): boolean {
  const [year = 0, month = 0, day = 0] = text.split('-').map(Number);
  const leap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const days = [31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return day >= 1 && day <= (days[month - 1] ?? 0);
}
