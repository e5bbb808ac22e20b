/** The one word of `survive` and `simulate` for copies that PD cannot make, whatever the reason. */

import { type Language, tr, translate } from '../../base/messages/message';

const messages = {
  blocked: tr('blocked'),
  tiflashBlocked: tr('blocked for TiFlash'),
};

/** It is a warning. An outage that causes it has its own figure. */
export function blockedRepair(language: Language, isOfTiflash = false) {
  const text = translate(isOfTiflash ? messages.tiflashBlocked : messages.blocked, language);
  return { status: 'warning', text } as const;
}
