/** Reads the label matchers of `--selector`. Prometheus does not start with a broken rule, so nothing is passed on unread. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';

const messages = {
  unreadable: tr(
    'Cannot read --selector {text}. Write label matchers with commas between them, such as {example}.',
  ),
  reserved: tr('--selector cannot use the label {label}. Use one that names the cluster, such as {example}.'),
  twice: tr('--selector gives {label} two values, so nothing would match. To match either, write {example}.'),
  pattern: tr(
    '--selector takes only simple regular expressions, without flags or counts, and {text} is none. Write one such as {example}.',
  ),
};

export interface Matcher {
  readonly label: string;
  /** `=`, `!=`, `=~` or `!~`. */
  readonly operator: string;
  readonly value: string;
}

/** Matches one matcher with its comma. A plain value needs no quotes, because a shell often removes them. */
const matcherPattern =
  /\s*([a-zA-Z_]\w*)\s*(=~|!~|!=|=(?!~))\s*("(?:[^"\\]|\\.)*"|'[^'\\]*'|[^\s"'`,={}]+)\s*(?:,|$)/gy;

const example = `'tidb_cluster="prod-orders"'`;

/** Reads texts such as `a="b", c=~"d.*"`, with or without braces. */
export function readMatchers(texts: readonly string[]): Result<Matcher[]> {
  const matchers: Matcher[] = [];
  for (const text of texts) {
    const list = text.replace(/^\s*\{(.*)\}\s*$/s, '$1').trim();
    const parts = [...list.matchAll(matcherPattern)];
    const unreadable = refused(messages.unreadable, { text: `'${text}'`, example });
    if (list === '' || parts.map(([whole]) => whole).join('') !== list) return unreadable;
    for (const [, label = '', operator = '', written = ''] of parts) {
      const value = unquoted(written);
      if (value === undefined || /[\p{Surrogate}\ufffd-\uffff]/u.test(value)) return unreadable;
      if (label === 'type' || label.startsWith('__')) return refused(messages.reserved, { label, example });
      const either = `'${label}=~"a|b"'`;
      if (operator.endsWith('~') && !isSimplePattern(value))
        return refused(messages.pattern, { text: written, example: either });
      const earlier = matchers.find((one) => one.label === label && one.operator === '=');
      if (operator === '=' && earlier && earlier.value !== value)
        return refused(messages.twice, { label, example: either });
      matchers.push({ label, operator, value });
    }
  }
  return { ok: true, result: matchers };
}

/** Prints matchers without braces. Values are quoted as JSON strings, which PromQL also accepts. */
export function printMatchers(matchers: readonly Matcher[]): string {
  return matchers.map(({ label, operator, value }) => label + operator + JSON.stringify(value)).join(',');
}

function unquoted(written: string): string | undefined {
  if (!written.startsWith('"')) return written.replace(/^'(.*)'$/s, '$1');
  try {
    return String(JSON.parse(written));
  } catch {
    return undefined;
  }
}

/** Returns true for a valid regular expression in the syntax that JavaScript shares with Go's RE2. */
function isSimplePattern(pattern: string): boolean {
  const withoutEscapes = pattern.replace(/\\[\x21-\x2f?[\\\]^{|}dDsSwW]/g, 'x');
  if (/[\\{}]|\(\?(?!:)|\[\^?\]|\[:/.test(withoutEscapes)) return false;
  try {
    return Boolean(new RegExp(pattern.replaceAll('\\-', '\\x2d'), 'u'));
  } catch {
    return false;
  }
}
