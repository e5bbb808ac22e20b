/** Builds a note for an answer's list of assumptions: the cluster's version is newer or older than all known releases. */

import { atLeast, newestLts, oldestKnown } from '../../base/facts/versions';
import { type Message, message, tr } from '../../base/messages/message';

const messages = {
  newer: tr(
    '{version} is newer than {newest}, the newest release that Regionwise knows. Its settings and defaults may have changed since.',
  ),
  older: tr(
    '{version} is older than {oldest}, the first release whose settings Regionwise knows. Keys and values are hardly checked, and defaults are assumed to be those of {oldest}.',
  ),
};

/** Returns the assumption, or an empty list for a known release and for a tag such as `latest`. */
export function versionRangeMessages(version: string): Message[] {
  if (!atLeast(newestLts, version)) return [message(messages.newer, { version, newest: newestLts })];
  return atLeast(version, oldestKnown) ? [] : [message(messages.older, { version, oldest: oldestKnown })];
}
