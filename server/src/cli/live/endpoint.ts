/** This module reads the address of a server from the command line, and its credentials from the environment. */

import { type Message, message } from '#core/base';
import type { Terminal } from '../terminal';
import { messages } from './messages';

export interface Endpoint {
  /** The URL without a user name or a trailing slash. It is safe to print. */
  readonly address: string;
  /** The prefix of this server's environment variables, such as `REGIONWISE_PD`. */
  readonly prefix: string;
  readonly authorization: string | undefined;
  /** The strings that must never be printed, even if a reply repeats them. */
  readonly secrets: readonly string[];
}

const examples = { pd: 'http://10.0.1.1:2379', prometheus: 'http://10.0.1.1:9090' } as const;

/**
 * Parses the value of `--pd` or `--prometheus`. Each server has its own variables, so it never receives the secret of
 * the other. Error messages do not repeat the value, because it may contain a secret.
 */
export function readEndpoint(
  flag: keyof typeof examples,
  text: string,
  env: Terminal['env'],
): Endpoint | Message {
  const url = /^https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  // A password with a slash in it ends up in the path.
  if (url === undefined || /[?#]/.test(text) || url.pathname.includes('@'))
    return message(messages.badUrl, { flag, example: examples[flag] });
  const prefix = `REGIONWISE_${flag.toUpperCase()}`;
  const variable = `${prefix}_PASSWORD`;
  if (url.password !== '') return message(messages.passwordInUrl, { flag, variable });
  const address = url.origin + url.pathname.replace(/\/+$/, '');
  const [token, password] = [env[`${prefix}_TOKEN`]?.trim(), env[variable] ?? ''];
  if (url.username !== '') {
    const user = new URLSearchParams(`user=${url.username.replace(/[+&]/g, encodeURIComponent)}`).get('user');
    const encoded = Buffer.from(`${user}:${password}`).toString('base64');
    return {
      address,
      prefix,
      authorization: `Basic ${encoded}`,
      secrets: [encoded, password].filter(Boolean),
    };
  }
  if (token && /[^ -~]/.test(token)) return message(messages.badToken, { variable: `${prefix}_TOKEN` });
  if (token) return { address, prefix, authorization: `Bearer ${token}`, secrets: [token] };
  if (password !== '') return message(messages.needsUser, { flag, variable });
  return { address, prefix, authorization: undefined, secrets: [] };
}
