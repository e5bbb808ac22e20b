/** This module parses the replies and the errors of PD's HTTP API. */

import type { HttpClient, HttpReply } from './client';
import { messages } from './messages';

export const pdApiPath = '/pd/api/v1';

/** Returns the JSON of a reply. Throws `LiveError` if PD reports an error, or if `isExpected` rejects the JSON. */
export function parsePdReply<Json>(
  client: HttpClient,
  reply: HttpReply,
  isExpected: (json: Json) => boolean,
): Json {
  const { status, text } = reply;
  if (status === 200) {
    try {
      const json = JSON.parse(text) as Json;
      if (isExpected(json)) return json;
    } catch {
      // The reply is not JSON or has an unexpected shape. The error is thrown below.
    }
  } else if (text.includes('ErrNotBootstrapped')) throw client.error(messages.notBootstrapped);
  else if (/ErrRedirectNoLeader|no leader/.test(text)) throw client.error(messages.noQuorum);
  throw client.unexpectedReplyError(reply, 'PD');
}
