/** Lists the sections of `size`, which `--all` prints and the tab *Capacity* folds. */

import { shownCount } from '../../../answers/size/order';
import { formatIn, type Language, type Template, tr } from '../../../base/messages/message';
import { printHardwareBytes, printNumber } from '../../../base/units/print';
import { countAfter } from '../../../model/results/proposal/saving';
import { resourceNames } from '../../../model/results/resource';
import type { Need, NodeMachine, SizeResult } from '../../../model/results/size-result';
import type { Section } from '../../summary';
import { memoryRowsSection } from '../memory/rows';
import { memorySizesSections } from '../memory/sizes';
import { detailSection, leftColumn } from '../parts';
import { basisSection, shortageSections } from '../size-basis';
import { budgetSection, componentName } from '../size-budgets';
import { figureSection } from '../size-figures';
import { holdingSection } from '../size-headroom';
import { comparisonSection, horizonMonthsOf } from '../size-lines';
import { foldedRoomSection, roomSection } from '../size-room';
import { otherThanNodes } from '../size-table';

const messages = {
  cores: tr('{cores} cores'),
  role: tr('Role'),
  nodes: tr('The nodes and their limits'),
  machine: tr('Each node'),
  limit: tr('Limited by'),
  redundancy: tr('redundancy'),
  unknown: tr('not sized'),
  additions: tr('What to add, and when'),
  growth: tr('As the data grows, with all stores up'),
  measure: tr('For a narrower range'),
};

export function sizeSections(result: SizeResult, language: Language): Section[] {
  const format = formatIn(language);
  const sentenceSection = (id: string, title: Template, rows: readonly { readonly sentence: string }[]) => ({
    id,
    title: format(title),
    items: rows.map(({ sentence }) => sentence),
  });
  return [
    detailSection(result.answer, format),
    sentenceSection('additions', messages.additions, result.additions),
    ...shortageSections(result.needs, language, otherThanNodes(result)),
    ...result.needs.flatMap((need) =>
      need.short === null &&
      (countAfter(result.saving, need.component) ?? shownCount(need)) === need.count.mid
        ? basisSection(need, language)
        : [],
    ),
    holdingSection(result, language),
    ...(result.holdings ? roomSection(result, language) : foldedRoomSection(result, language)),
    nodeSection(result.needs, language),
    ...result.memoryByProcess.flatMap((machine) =>
      machine.advice ? [] : memoryRowsSection(machine, language),
    ),
    ...memorySizesSections(result, language),
    budgetSection(result, horizonMonthsOf(result), language),
    comparisonSection(result, language),
    sentenceSection('growth', messages.growth, result.growth),
    sentenceSection('measure', messages.measure, result.measureNext),
    figureSection(result, language),
  ];
}

function nodeSection(needs: readonly Need[], language: Language): Section {
  const format = formatIn(language);
  const rows = needs.map(({ component, each, because }) => {
    // `because` names what determines the needed number of nodes.
    const reason =
      because === null
        ? messages.unknown
        : because === 'failures'
          ? messages.redundancy
          : resourceNames[because];
    return [componentName(component, language), printNodeHardware(each, language), format(reason)];
  });
  const columns = [messages.role, messages.machine, messages.limit].map((heading) =>
    leftColumn(format(heading)),
  );
  return { id: 'nodes', title: format(messages.nodes), table: { columns, rows } };
}

/** Formats the hardware of a node, such as `16 cores · 64 GiB · 2 TB`. */
export function printNodeHardware(
  { cores, memoryBytes, diskBytes }: NodeMachine,
  language: Language,
): string {
  return [
    formatIn(language)(messages.cores, { cores: printNumber(cores) }),
    ...[memoryBytes, diskBytes].filter((bytes) => bytes > 0).map(printHardwareBytes),
  ].join(' · ');
}
