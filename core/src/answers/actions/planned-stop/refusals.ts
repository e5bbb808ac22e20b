/**
 * Lists the states of a running cluster in which the commands of a planned stop refuse to go on. Each names the condition
 * of the verdict that tests the same in saved output, so that no plan gets a ✓ whose own commands cannot pass.
 */

import { type Language, type Template, tr, translate } from '../../../base/messages/message';
import type { ConditionName } from '../../../model/results/outcome';

export const stopRefusals = {
  memberDown: { what: 'pd', says: tr('This PD member is not healthy:') },
  noPdMajority: { what: 'pd', says: tr('PD would have no majority.') },
  serverDown: { what: 'tidb', says: tr('This server is not up:') },
  storeDown: { what: 'quorums', says: tr('This store is not ready:') },
  noMajority: { what: 'quorums', says: tr('This Region would have no majority, and perhaps others too:') },
  evicted: {
    what: 'evictions',
    says: tr(
      'The leaders of this store are evicted. Finish its wave, or add its ID to EVICTED if that is meant to stay:',
    ),
  },
  leadersStay: {
    what: 'leader-moves',
    says: tr(
      'The leaders have not moved for 2 minutes, so nothing was stopped. Plan again with the state of PD to see why.',
    ),
  },
} as const satisfies Record<string, { readonly what: ConditionName; readonly says: Template }>;

/** Returns an awk statement that reports a problem and sets `bad`. `values` is a list of awk expressions. */
export function complaint(template: Template, language: Language, values?: string): string {
  return `print "${translate(template, language)}"${values ? `, ${values}` : ''} > "/dev/stderr"; bad = 1`;
}
