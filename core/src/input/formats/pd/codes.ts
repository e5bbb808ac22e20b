/** Lists the codes of the findings about dumps, each with its severity and title. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';
import { dumpCode } from './messages';

export const dumpDescribed: readonly Described[] = [
  { code: dumpCode.broken, severity: 'error', title: tr('A dump of pd-ctl that is not complete JSON') },
  { code: dumpCode.empty, severity: 'warning', title: tr('A dump of pd-ctl with nothing in it') },
  {
    code: dumpCode.wrongFile,
    severity: 'warning',
    title: tr('A dump that contains something other than its name says'),
  },
  { code: dumpCode.count, severity: 'warning', title: tr('A dump that lists fewer than it counts') },
  { code: dumpCode.duplicate, severity: 'warning', title: tr('A store or Region that is listed twice') },
  { code: dumpCode.address, severity: 'error', title: tr('Two stores with one address') },
  { code: dumpCode.value, severity: 'warning', title: tr('A value of a dump that cannot be read') },
  { code: dumpCode.orphan, severity: 'warning', title: tr('Peers on a store that PD does not list') },
  { code: dumpCode.noCluster, severity: 'warning', title: tr('Dumps of another cluster') },
];
