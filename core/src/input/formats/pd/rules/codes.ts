/** Lists the codes of the findings about placement rules, each with its severity and title. */

import type { Described } from '../../../../base/findings/described';
import { tr } from '../../../../base/messages/message';

export const placementRuleCodes: readonly Described[] = [
  {
    code: 'placement-rules/unknown-key',
    severity: 'warning',
    title: tr('A key that placement rules do not have'),
  },
  { code: 'placement-rules/wrong-type', severity: 'error', title: tr('A value of another type') },
  { code: 'placement-rules/bad-range', severity: 'error', title: tr('Keys that are not a valid range') },
  { code: 'placement-rules/missing-id', severity: 'error', title: tr('A rule without a name or a group') },
  {
    code: 'placement-rules/group-mismatch',
    severity: 'error',
    title: tr('A rule of another group than its bundle'),
  },
  { code: 'placement-rules/bad-role', severity: 'error', title: tr('A role that PD does not know') },
  { code: 'placement-rules/bad-count', severity: 'error', title: tr('An invalid number of peers') },
  {
    code: 'placement-rules/deletes-rule',
    severity: 'information',
    title: tr('A rule that is deleted when it is saved'),
  },
  {
    code: 'placement-rules/bad-constraint',
    severity: 'error',
    title: tr('An invalid or unsatisfiable constraint'),
  },
  {
    code: 'placement-rules/useless-values',
    severity: 'warning',
    title: tr('Values that the operator ignores'),
  },
  { code: 'placement-rules/witness-on-tiflash', severity: 'error', title: tr('A witness on TiFlash') },
  {
    code: 'placement-rules/isolation-level',
    severity: 'warning',
    title: tr('An isolation level outside of the location labels'),
  },
  { code: 'placement-rules/duplicate', severity: 'warning', title: tr('A rule or group that occurs twice') },
  { code: 'placement-rules/empty-group', severity: 'hint', title: tr('A group without rules') },
  {
    code: 'placement-rules/never-applies',
    severity: 'warning',
    title: tr('A rule that another one overrides everywhere'),
  },
  { code: 'placement-rules/many-leaders', severity: 'error', title: tr('Several leaders for one range') },
  { code: 'placement-rules/no-voter', severity: 'error', title: tr('A range that no peer may lead') },
  { code: 'placement-rules/range-without-rule', severity: 'error', title: tr('A range without any rule') },
];
