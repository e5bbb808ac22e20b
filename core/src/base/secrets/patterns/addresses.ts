/**
 * Finds the secrets in addresses. An address is a URL, or a data source name of Go's MySQL driver, such as
 * `user:password@tcp(host:4000)/`.
 */

import { isPublicValue, isSecretName } from './names';
import { maskText, replaceSpans, type SecretSpan } from './span';

/** Matches `://`. Dumps of PD are JSON, which may write each slash as `\/`. */
const schemeSeparator = String.raw`:\\?\/\\?\/`;
/** Matches `user:` in an address that has no scheme. */
const userPrefix = String.raw`(?<![\w.:/@\\-])(?!mailto:)[\w.-]{1,64}:(?!\\?\/\\?\/)`;

/** The patterns of `user:password`. Each extends to the last `@`, because a password may contain `@` and `/`. */
const userInfoPatterns = [
  // After a scheme. The password may contain spaces. `host:4000` is excluded, because the number is a port.
  String.raw`(?<=${schemeSeparator})[^\s/:@]{0,64}:(?!\d+(?:[\s/,"']|$))(?:(?!${schemeSeparator}).){1,2048}(?=@)`,
  // Any other text between the scheme and `@`, such as a token.
  String.raw`(?<=${schemeSeparator})(?:(?!${schemeSeparator})\S){1,2048}(?=@)`,
  // Without a scheme. The password may contain spaces only if `@tcp(`, `@unix(` or `@(` follows.
  String.raw`${userPrefix}(?! ).{1,512}(?=@(?:tcp6?|unix)?\()`,
  // Without a scheme and without spaces. `image:tag@sha256:…` is excluded, because it names a container image.
  String.raw`${userPrefix}(?:(?!${schemeSeparator})\S){1,512}(?=@(?!sha\d+:)[\w/[])`,
].map((source) => new RegExp(source, 'g'));

/** Matches `name=value` in the query of a URL. JSON may write the `&` as `\u0026`. */
const queryParameterPattern = /(?<=[?&]|\\u0026)([\w.-]{1,64})=((?:(?!\\u0026)[^\s&])+)/g;
/** Each span is labelled with a `path` that says what it holds. This is the label for `user:password`. */
const userAndPassword = 'user_and_password';

/** Returns the spans of each `user:password`, and of the values of secret query parameters. */
export function secretsInAddresses(text: string): SecretSpan[] {
  const spans: SecretSpan[] = [];
  if (text.includes('@')) {
    for (const { 0: matched, index } of userInfoPatterns.flatMap((pattern) => [...text.matchAll(pattern)])) {
      if (isPublicValue(matched.slice(matched.indexOf(':') + 1))) continue;
      // If the match has white space, a slash or a comma, it may include text that is not part of the secret.
      const isExact = !/[\s/,]/.test(matched);
      spans.push({ from: index, to: index + matched.length, path: [userAndPassword], isExact });
    }
  }
  if (text.includes('?')) {
    for (const { 0: matched, 1: name = '', 2: value = '', index } of text.matchAll(queryParameterPattern)) {
      const isSecret = isSecretName(name) || /^(?:p|key|auth|sig)$|signature$/i.test(name);
      if (!isSecret || isPublicValue(value)) continue;
      const to = index + matched.length;
      spans.push({ from: to - value.length, to, path: [name], isExact: !/["',#]/.test(value) });
    }
  }
  return spans;
}

/** Returns the text with the secrets in its addresses masked by `•`. */
export function coverAddresses(text: string): string {
  const spans = secretsInAddresses(text);
  return spans.length === 0 ? text : replaceSpans(text, spans, maskText);
}

/**
 * Returns the text with `***` for each secret in its addresses, which also hides the secret's length.
 * `USER:PASSWORD@` is replaced by `userInfoMask`.
 */
export function withoutUrlSecrets(text: string, userInfoMask = '***@'): string {
  const spans = secretsInAddresses(text).map((span) =>
    span.path[0] === userAndPassword ? { ...span, to: span.to + 1 } : span,
  );
  return replaceSpans(text, spans, (_, { path }) => (path[0] === userAndPassword ? userInfoMask : '***'));
}
