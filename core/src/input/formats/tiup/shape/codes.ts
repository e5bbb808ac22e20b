/** Lists the finding codes about the structure of TiUP topologies, with their severities and titles. */

import type { Described } from '../../../../base/findings/described';
import { tr } from '../../../../base/messages/message';

export const topologyCodes: readonly Described[] = [
  { code: 'tiup/unknown-section', severity: 'error', title: tr('A section that TiUP does not know') },
  { code: 'tiup/unknown-field', severity: 'error', title: tr('A field that TiUP does not know') },
  { code: 'tiup/newer-field', severity: 'warning', title: tr('A field of a newer TiUP') },
  { code: 'tiup/wrong-type', severity: 'error', title: tr('A value of the wrong type') },
  { code: 'tiup/truncated-number', severity: 'warning', title: tr('A fraction instead of a whole number') },
  { code: 'tiup/port-range', severity: 'error', title: tr('A port that does not exist') },
  { code: 'tiup/missing-host', severity: 'error', title: tr('An instance without a host') },
  { code: 'tiup/null-item', severity: 'error', title: tr('An empty entry in a list of instances') },
  { code: 'tiup/several-documents', severity: 'warning', title: tr('More than one document in a topology') },
  {
    code: 'tiup/ignored-in-scale-out',
    severity: 'information',
    title: tr('Settings that a scale-out file cannot change'),
  },
  {
    code: 'tiup/versions-in-scale-out',
    severity: 'warning',
    title: tr('A version for new instances that holds for all'),
  },
];
