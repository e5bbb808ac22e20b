/** Lists the codes of the findings about dumps, each with its severity and title. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';
import { dumpCode } from './messages';

export const dumpDescribed: readonly Described[] = [
  { code: dumpCode.broken, severity: 'error', title: tr('Saved pd-ctl output that is not complete JSON') },
  { code: dumpCode.empty, severity: 'warning', title: tr('Saved pd-ctl output that is empty') },
  {
    code: dumpCode.wrongFile,
    severity: 'warning',
    title: tr('Saved pd-ctl output that does not match its file name'),
  },
  {
    code: dumpCode.count,
    severity: 'warning',
    title: tr('Saved pd-ctl output with fewer entries than its count'),
  },
  { code: dumpCode.duplicate, severity: 'warning', title: tr('A store or Region that is listed twice') },
  { code: dumpCode.address, severity: 'error', title: tr('Two stores with one address') },
  { code: dumpCode.value, severity: 'warning', title: tr('A value in pd-ctl output that cannot be read') },
  { code: dumpCode.orphan, severity: 'warning', title: tr('Peers on a store that PD does not list') },
  { code: dumpCode.noCluster, severity: 'warning', title: tr('Saved pd-ctl output of another cluster') },
  {
    code: dumpCode.partialList,
    severity: 'information',
    title: tr('A list of kubectl that lacks a Pod or a Node'),
  },
  { code: dumpCode.listsDisagree, severity: 'warning', title: tr('Two lists of kubectl that disagree') },
];
