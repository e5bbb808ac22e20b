import { tr } from './message';

/** A phrase for each kind of TOML error, to be inserted into a sentence. */
export const tomlFaults = {
  'open-string': tr('a text without its closing quote'),
  'open-table-name': tr('a table name without its ]'),
  'open-array': tr('a list without its ]'),
  'open-inline-table': tr('an inline table without its }'),
  'missing-key': tr('the key is missing'),
  'missing-newline': tr('there is something after the value'),
  'missing-equals': tr('the equals sign is missing'),
  'missing-value': tr('the value is missing'),
  'missing-comma': tr('a comma is missing'),
  'repeated-key': tr('the key is set twice'),
  'control-character': tr('a control character'),
  'forbidden-character': tr('a character that TOML forbids'),
  'broken-line': tr('key, equals sign and value must share a line'),
  'broken-inline-table': tr('an inline table must be on one line'),
  underscore: tr('a number with a misplaced underscore'),
  space: tr('a space where none may be'),
  quotes: tr('too many quotes'),
  date: tr('a date or time that does not exist'),
  'leading-zero': tr('a number with leading zeros'),
  'trailing-comma': tr('a comma after the last entry'),
  escape: tr('an escape that does not exist'),
  dots: tr('a misplaced dot in the key'),
  unexpected: tr('an unexpected character'),
  'too-deep': tr('nested too deeply'),
  'too-large': tr('too large to be read'),
};

export type TomlFault = keyof typeof tomlFaults;
