/** Classifies TOML errors by the parser's messages. */
import type { TomlFault } from '../../messages/toml';

/** The kind of error for the start of each message. The TOML parser has no error codes, so its messages are matched. */
const faultsByMessageStart: readonly (readonly [string, TomlFault])[] = [
  ['Unterminated string', 'open-string'],
  ['Unterminated table-key', 'open-table-name'],
  ['Unterminated array', 'open-array'],
  ['Unterminated inline', 'open-inline-table'],
  ['Empty bare keys', 'missing-key'],
  ['Must be a newline', 'missing-newline'],
  ['Expected equal', 'missing-equals'],
  ['Unspecified values', 'missing-value'],
  ['Expected comma', 'missing-comma'],
  ['Defining a key', 'repeated-key'],
  ['Control characters', 'control-character'],
  ['Invalid code point', 'forbidden-character'],
  ['The key, equals', 'broken-line'],
  ['No newlines', 'broken-inline-table'],
  ['Underscores', 'underscore'],
  ['Unexpected spaces', 'space'],
  ['Three or more quotes', 'quotes'],
  ['Unexpected invalid date', 'date'],
  ['Unexpected invalid time', 'date'],
  ['Leading zeros', 'leading-zero'],
  ['Trailing comma', 'trailing-comma'],
  ['Invalid character in escape', 'escape'],
  ['Consecutive dots', 'dots'],
  ['Keys cannot', 'dots'],
];

export function tomlFaultOf(errorMessage: string): TomlFault {
  return faultsByMessageStart.find(([start]) => errorMessage.startsWith(start))?.[1] ?? 'unexpected';
}
