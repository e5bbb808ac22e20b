/** Finds the secrets in URLs, and in the data source names of Go's MySQL driver: `user:password@tcp(host:4000)/`. */

import { isPublicValue, isSecretName } from './names';
import { cover, replaced, type Span } from './span';

/** Dumps of PD are JSON, which may escape the slashes and the `&` of an address. */
const slashes = String.raw`:\\?\/\\?\/`;
const user = String.raw`(?<![\w.:/@\\-])(?!mailto:)[\w.-]{1,64}:(?!\\?\/\\?\/)`;

/** The patterns of `user:password`. Each extends to the last `@`, because a password may contain `@` and `/`. */
const userInfos = [
  // After a scheme, a password may have spaces too. A number after the colon is a port.
  String.raw`(?<=${slashes})[^\s/:@]{0,64}:(?!\d+(?:[\s/,"']|$))(?:(?!${slashes}).){1,2048}(?=@)`,
  String.raw`(?<=${slashes})(?:(?!${slashes})\S){1,2048}(?=@)`,
  // Without a scheme, only `@tcp(` or `@(` shows that spaces are part of the password.
  String.raw`${user}(?! ).{1,512}(?=@(?:tcp6?|unix)?\()`,
  // `image:tag@sha256:…` names an image.
  String.raw`${user}(?:(?!${slashes})\S){1,512}(?=@(?!sha\d+:)[\w/[])`,
].map((source) => new RegExp(source, 'g'));

const parameter = /(?<=[?&]|\\u0026)([\w.-]{1,64})=((?:(?!\\u0026)[^\s&])+)/g;
const userAndPassword = 'user_and_password';

/** Returns the spans of each `user:password`, and of the values of secret query parameters. */
export function secretsInAddresses(text: string): Span[] {
  const spans: Span[] = [];
  if (text.includes('@')) {
    for (const { 0: found, index } of userInfos.flatMap((pattern) => [...text.matchAll(pattern)])) {
      if (isPublicValue(found.slice(found.indexOf(':') + 1))) continue;
      const isExact = !/[\s/,]/.test(found);
      spans.push({ from: index, to: index + found.length, path: [userAndPassword], isExact });
    }
  }
  if (text.includes('?')) {
    for (const { 0: found, 1: name = '', 2: value = '', index } of text.matchAll(parameter)) {
      const isSecret = isSecretName(name) || /^(?:p|key|auth|sig)$|signature$/i.test(name);
      if (!isSecret || isPublicValue(value)) continue;
      const to = index + found.length;
      spans.push({ from: to - value.length, to, path: [name], isExact: !/["',#]/.test(value) });
    }
  }
  return spans;
}

/** Returns the text with the secrets in its addresses masked by `•`. */
export function coverAddresses(text: string): string {
  const spans = secretsInAddresses(text);
  return spans.length === 0 ? text : replaced(text, spans, cover);
}

/** Returns the text with `***` for the secrets of its addresses, which hides their length. `user` replaces `USER:PASSWORD@`. */
export function withoutUrlSecrets(text: string, user = '***@'): string {
  const spans = secretsInAddresses(text).map((span) =>
    span.path[0] === userAndPassword ? { ...span, to: span.to + 1 } : span,
  );
  return replaced(text, spans, (_, { path }) => (path[0] === userAndPassword ? user : '***'));
}
