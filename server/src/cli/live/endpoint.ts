/** This module reads the address of a server from the command line, and its credentials from the environment. */

import { type Message, message } from '#core/base';
import type { Terminal } from '../terminal';
import { messages } from './messages';

export interface Endpoint {
  /** The URL without a user name or a trailing slash. It is safe to print. */
  readonly address: string;
  /** The prefix of this server's environment variables, such as `REGIONWISE_PD`. */
  readonly variablePrefix: string;
  /** The value of the HTTP header `Authorization`. */
  readonly authorization: string | undefined;
  /** The strings that must never be printed, even if a reply repeats them. */
  readonly secrets: readonly string[];
}

const exampleUrls = { pd: 'http://10.0.1.1:2379', prometheus: 'http://10.0.1.1:9090' } as const;

/** Matches the hosts that are this machine, as `URL` spells them. It writes `::ffff:127.0.0.1` in hexadecimal. */
const loopbackHost = /^(?:localhost|127(?:\.\d+){3}|\[::1\]|\[::ffff:7f[\da-f]{2}:[\da-f]+\])$/;

/**
 * Parses the value of `--pd` or `--prometheus`. Each server has its own environment variables, so it never receives
 * the secret of the other. Error messages do not repeat the value, because it may contain a secret. A password
 * or a token is refused if it would leave this machine unencrypted, unless `allowsHttp` is true.
 */
export function readEndpoint(
  flag: keyof typeof exampleUrls,
  text: string,
  env: Terminal['env'],
  allowsHttp: boolean,
): Endpoint | Message {
  const url = /^https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  // An `@` in the path is refused, because a password with a slash in it is parsed as a part of the path.
  if (url === undefined || /[?#]/.test(text) || url.pathname.includes('@'))
    return message(messages.badUrl, { flag, example: exampleUrls[flag] });
  const variablePrefix = `REGIONWISE_${flag.toUpperCase()}`;
  const [passwordVariable, tokenVariable] = [`${variablePrefix}_PASSWORD`, `${variablePrefix}_TOKEN`];
  if (url.password !== '') return message(messages.passwordInUrl, { flag, variable: passwordVariable });
  const address = url.origin + url.pathname.replace(/\/+$/, '');
  const [token, password] = [env[tokenVariable]?.trim(), env[passwordVariable] ?? ''];
  const isExposed = url.protocol === 'http:' && !loopbackHost.test(url.hostname) && !allowsHttp;
  if (url.username !== '') {
    if (password !== '' && isExposed)
      return message(messages.unencrypted, { address, variable: passwordVariable });
    // Decode the percent escapes of the user name. Unlike `decodeURIComponent`, `URLSearchParams` does not throw on a
    // malformed one.
    const user = new URLSearchParams(`user=${url.username.replace(/[+&]/g, encodeURIComponent)}`).get('user');
    const base64Credentials = Buffer.from(`${user}:${password}`).toString('base64');
    return {
      address,
      variablePrefix,
      authorization: `Basic ${base64Credentials}`,
      secrets: [base64Credentials, password].filter(Boolean),
    };
  }
  if (token && /[^ -~]/.test(token)) return message(messages.badToken, { variable: tokenVariable });
  if (token && isExposed) return message(messages.unencrypted, { address, variable: tokenVariable });
  if (token) return { address, variablePrefix, authorization: `Bearer ${token}`, secrets: [token] };
  if (password !== '') return message(messages.needsUser, { flag, variable: passwordVariable });
  return { address, variablePrefix, authorization: undefined, secrets: [] };
}
