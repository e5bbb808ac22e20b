/** What the reader of settings reports, described for the pages. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';

const settings = (line: string) => `ignore:
  - code: labels/value-slip
    ${line}
`;

const path = '.regionwise.yaml';
const sources = ['Regionwise: schemas/settings.schema.json'];

const leftOut = tr('An entry that cannot be read is ignored, and its finding is reported.');

export const settingsDescribed: readonly Described[] = [
  {
    code: 'settings/unknown-key',
    severity: 'error',
    title: tr('A key that `.regionwise.yaml` does not have'),
    why: leftOut,
    sources,
    example: { bad: settings('untill: 2027-06-30'), good: settings('until: 2027-06-30'), path },
  },
  {
    code: 'settings/wrong-type',
    severity: 'error',
    title: tr('A list, a map or a value where another kind is expected'),
    why: leftOut,
    sources,
    example: { bad: settings('path: [staging/]'), good: settings('path: staging/'), path },
  },
  {
    code: 'settings/bad-value',
    severity: 'error',
    title: tr('A value that is not allowed here'),
    why: leftOut,
    sources,
    example: { bad: settings('until: 2027-02-30'), good: settings('until: 2027-02-28'), path },
  },
];
