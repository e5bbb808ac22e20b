/** Lists the finding codes about SQL statements, with their severities and titles. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';

export const sqlCodeDescriptions: readonly Described[] = [
  { code: 'policies/bad-statement', severity: 'error', title: tr('A placement statement that TiDB refuses') },
  {
    code: 'policies/full-width',
    severity: 'error',
    title: tr('Characters that only look like signs of SQL'),
  },
  { code: 'policies/reserved-name', severity: 'error', title: tr('A policy called “default”') },
  { code: 'policies/unknown-option', severity: 'error', title: tr('An option that policies do not have') },
  { code: 'policies/option-twice', severity: 'warning', title: tr('An option that occurs twice') },
  { code: 'policies/bad-value', severity: 'error', title: tr('A value of another type') },
  { code: 'policies/bad-count', severity: 'error', title: tr('A number of replicas that does not fit') },
  { code: 'policies/mixed-options', severity: 'error', title: tr('Regions and constraints in one policy') },
  {
    code: 'policies/primary-not-in-regions',
    severity: 'error',
    title: tr('A primary region outside of the regions'),
  },
  { code: 'policies/bad-schedule', severity: 'error', title: tr('A schedule that TiDB does not know') },
  {
    code: 'policies/majority-in-primary',
    severity: 'information',
    title: tr('A primary region that holds the majority'),
  },
  { code: 'policies/useless-schedule', severity: 'warning', title: tr('A schedule without regions') },
  { code: 'policies/bad-constraint', severity: 'error', title: tr('Constraints that TiDB cannot read') },
  { code: 'policies/conflict', severity: 'error', title: tr('Constraints that contradict each other') },
  { code: 'policies/no-leader', severity: 'error', title: tr('A policy without a replica that may lead') },
  { code: 'policies/duplicate', severity: 'error', title: tr('A policy that is created twice') },
  { code: 'policies/alter-replaces', severity: 'warning', title: tr('ALTER that drops options') },
  { code: 'policies/unknown-policy', severity: 'warning', title: tr('A policy that is probably misspelt') },
  {
    code: 'variables/unknown-name',
    severity: 'warning',
    title: tr('A system variable that is probably misspelt'),
  },
  {
    code: 'variables/bad-value',
    severity: 'warning',
    title: tr('A value of a system variable that TiDB refuses'),
  },
  {
    code: 'variables/not-global',
    severity: 'warning',
    title: tr('A system variable that is not set for the cluster'),
  },
  {
    code: 'variables/unread-value',
    severity: 'information',
    title: tr('A value that is known only when the statement runs'),
  },
  { code: 'variables/read-only', severity: 'information', title: tr('A cluster that refuses all writes') },
  {
    code: 'variables/files-disagree',
    severity: 'warning',
    title: tr('Two files set a system variable differently'),
  },
];
