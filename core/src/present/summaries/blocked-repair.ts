/** The one word of `survive` and `simulate` for copies that PD cannot make, whatever the reason. */

import type { Language, Template } from '../../base/messages/message';

const messages = {
  blocked: { en: 'blocked', 'zh-cn': '受阻' },
  tiflashBlocked: { en: 'blocked for TiFlash', 'zh-cn': 'TiFlash 副本受阻' },
} satisfies Record<string, Template>;

/** It is a warning. An outage that causes it has its own figure. */
export function blockedRepair(language: Language, isOfTiflash = false) {
  const text = (isOfTiflash ? messages.tiflashBlocked : messages.blocked)[language];
  return { status: 'warning', text } as const;
}
