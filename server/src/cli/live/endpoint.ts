/** An address from the command line, with what it takes to be let in there. */

import { type Message, message } from '#core/base';
import type { Terminal } from '../terminal';
import { messages } from './messages';

export interface Endpoint {
  /** Without a user and without a slash at its end: fit to be printed. */
  readonly address: string;
  /** How its environment variables begin. */
  readonly prefix: string;
  readonly authorization: string | undefined;
  /** What must never be printed, even if a reply repeats it. */
  readonly secrets: readonly string[];
}

const examples = { pd: 'http://10.0.1.1:2379', prometheus: 'http://10.0.1.1:9090' } as const;

/**
 * Reads the value of `--pd` or `--prometheus`. Each has its own variables, so that one server never gets the other's
 * secret. A message does not repeat the value, which may hold one.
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
