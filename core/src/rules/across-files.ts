/** The codes that are reported about several files together. */

import type { Described } from '../base/findings/described';
import { tr } from '../base/messages/message';

export const acrossFiles: readonly Described[] = [
  {
    code: 'tiup/cross-cluster-conflict',
    severity: 'warning',
    title: tr('An address or a directory that another cluster has'),
  },
  { code: 'plan/not-a-plan', severity: 'warning', title: tr('A plan that cannot be read') },
  { code: 'regionwise/base-not-found', severity: 'warning', title: tr('A base that is not there') },
];
