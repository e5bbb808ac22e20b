/** Lists the finding codes that the reader of `.regionwise.yaml` reports, with their severities and titles. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';

export const settingsCodeDescriptions: readonly Described[] = [
  {
    code: 'settings/unknown-key',
    severity: 'error',
    title: tr('A key that `.regionwise.yaml` does not have'),
  },
  {
    code: 'settings/wrong-type',
    severity: 'error',
    title: tr('A list, a map or a value where another kind is expected'),
  },
  { code: 'settings/bad-value', severity: 'error', title: tr('A value that is not allowed here') },
];
