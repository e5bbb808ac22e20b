/** Checks the `ignore` entries of a `.regionwise.yaml`. Each entry silences the findings with one code. */

import type { Finding } from '../base/findings/finding';
import { newFinding } from '../base/findings/finding';
import { nearest } from '../base/findings/nearest';
import { tr } from '../base/messages/message';
import { messages, schemaError } from '../input/formats/schema/messages';
import { settingsCodes } from '../input/formats/settings/read';
import type { Ignore } from '../input/formats/settings/settings';
import { documentedRules } from '../rules/documented';
import { hasExpired, type SettingsByPath } from '../workspace/settings';

const expired = tr(
  'This entry expired on {date}, and {code} is reported again. Remove the entry, or give it a new date.',
);

/** Returns findings for `ignore` entries that have expired or that name an unknown code. */
export function settingsFindings(settings: SettingsByPath, today: string | undefined): Finding[] {
  return [...settings.values()].flatMap(({ ignore }) =>
    ignore.flatMap((entry) => [...expiryFindings(entry, today), ...unknownCodeFindings(entry)]),
  );
}

function expiryFindings(entry: Ignore, today: string | undefined): Finding[] {
  const { until, code } = entry;
  if (until === undefined || !hasExpired(entry, today)) return [];
  const { at, date } = until;
  return [newFinding('settings/expired', 'information', at, expired, { args: { date, code } })];
}

/** Reports a code that is neither documented nor a pattern such as `tiup/*`, and suggests a similar one. */
function unknownCodeFindings({ code, codeAt }: Ignore): Finding[] {
  const codes = documentedRules.map((known) => known.code);
  const familyPatterns = [...new Set(codes.map((known) => `${known.split('/')[0]}/*`))];
  if (codes.includes(code) || familyPatterns.includes(code)) return [];
  // The message expects a list of the valid values. There are too many codes, so it gets the command that lists them.
  const known = '`regionwise explain`';
  const near = nearest(code, [...codes, ...familyPatterns]);
  if (near === undefined)
    return [schemaError(settingsCodes.value, codeAt, messages.badWord.plain, { text: code, known })];
  return [schemaError(settingsCodes.value, codeAt, messages.badWord.near, { text: code, known, near })];
}
