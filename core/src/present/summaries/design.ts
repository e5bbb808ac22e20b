/**
 * Builds the summary of the `design` command. It shows one design: the written one, or else the recommended one. The
 * others, and how likely each is to last, are in the sections.
 */

import { formatIn, tr } from '../../base/messages/message';
import { type DesignResult, shownDesigns } from '../../model/results/design-result';
import { remarksOf } from '../../model/results/statements/remark';
import type { Summary } from '../summary';
import { designKeyFigures } from './design/key-figures';
import { machineTable } from './design/machines';
import { designSections } from './design/sections';
import { designStatements } from './design/statements';
import type { DesignSummaryOptions } from './design/steps';
import { summaryOf } from './parts';

const messages = {
  replicas: tr('{replicas} replicas'),
  horizon: tr('for {horizon} months'),
  rejected: tr('what was rejected'),
  pools: tr('the node pools'),
  others: tr('the other designs'),
  likelihoods: tr('their chances of being large enough'),
  likelihood: tr('the likelihood that this design is enough'),
};

export function designSummary(answer: DesignResult, options: DesignSummaryOptions): Summary {
  const { language, from } = options;
  const format = formatIn(language);
  const result = { ...answer, ...answer.written };
  const [design, ...others] = shownDesigns(result);
  const remarks = remarksOf(result);
  const isGeneric = remarks.some(({ id }) => id === 'generic-machines');
  const more = design
    ? [
        ...(design.pools ? [messages.pools] : []),
        ...(others.length > 0 ? [messages.others, messages.likelihoods] : [messages.likelihood]),
      ]
    : [messages.rejected];
  // A design has no path, so the horizon stands at the end of the line that names the cluster.
  return summaryOf({ ...result, path: format(messages.horizon, { horizon: result.horizon }) }, options, {
    subject: design
      ? [from, result.data, format(messages.replicas, { replicas: design.replicas })].flatMap(
          (one) => one ?? [],
        )
      : [],
    keyFigures: design && (() => designKeyFigures(design)),
    table: design && machineTable(design, language, isGeneric ? 'sizes' : 'types'),
    wholeTable: design && (() => machineTable(design, language, 'all')),
    statements: designStatements(result, remarks, options),
    sections: () => designSections(result, remarks, language),
    more: more.map((one) => format(one)),
  });
}
