/** PD's HTTP API, with its errors. */

import type { Client, Reply } from './client';
import { messages } from './messages';

export const pdApi = '/pd/api/v1';

/** The JSON of a reply. Throws `LiveError` with the cause if PD reports an error, or if `isExpected` rejects the JSON. */
export function pdJson<Json>(client: Client, reply: Reply, isExpected: (json: Json) => boolean): Json {
  const { status, text } = reply;
  if (status === 200) {
    try {
      const json = JSON.parse(text) as Json;
      if (isExpected(json)) return json;
    } catch {
      // Not JSON, or of another shape: reported below.
    }
  } else if (text.includes('ErrNotBootstrapped')) throw client.error(messages.notBootstrapped);
  else if (/ErrRedirectNoLeader|no leader/.test(text)) throw client.error(messages.noQuorum);
  throw client.unexpected(reply, 'PD');
}
