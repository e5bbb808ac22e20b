/** Builds the advice that gets queries working again while TiFlash is down. */

import { message, tr } from '../../../../base/messages/message';
import { mysqlCommand } from '../../../actions/mysql';
import type { Adviser } from '../advice';

const messages = {
  fallback: tr(
    'Let queries fall back to TiKV until TiFlash is back. The variable takes effect only for new connections.',
  ),
  load: tr('Skip this if TiKV cannot take the extra scans. Set the variable back once TiFlash is up.'),
};

/** Advises the fallback only if nothing but TiFlash is down, because it adds load to the other nodes. */
export const adviseFallingBackToTikv: Adviser = ({
  trouble: { canFallBackToTikv, deadNodes, tidbAddress },
}) =>
  canFallBackToTikv && deadNodes.every(({ role }) => role === 'tiflash')
    ? [
        {
          title: message(messages.fallback),
          commands: [mysqlCommand(tidbAddress, "SET GLOBAL tidb_allow_fallback_to_tikv = 'tiflash'")],
          unless: message(messages.load),
        },
      ]
    : [];
