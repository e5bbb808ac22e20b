/** What every answer says of a version that is newer or older than the releases that we know. */

import { atLeast, newestLts, oldestKnown } from '../../base/facts/versions';
import { type Message, message, type Template } from '../../base/messages/message';

const messages = {
  newer: {
    en: '{version} is newer than {newest}, the newest release that Regionwise knows. Its settings and defaults may have changed since.',
    'zh-cn': '{version} 比 Regionwise 已知的最新版本 {newest} 更新，其配置项和默认值可能已有变化。',
  },
  older: {
    en: '{version} is older than {oldest}, the first release whose settings Regionwise knows. Keys and values are hardly checked, and defaults are assumed to be those of {oldest}.',
    'zh-cn':
      '{version} 早于 {oldest}，Regionwise 只了解 {oldest} 及之后版本的配置项，因此基本不检查配置项及其取值，并假设默认值与 {oldest} 相同。',
  },
} satisfies Record<string, Template>;

/** Returns that sentence, or none for a known release and for a tag such as `latest`. */
export function versionRangeMessages(version: string): Message[] {
  if (!atLeast(newestLts, version)) return [message(messages.newer, { version, newest: newestLts })];
  return atLeast(version, oldestKnown) ? [] : [message(messages.older, { version, oldest: oldestKnown })];
}
