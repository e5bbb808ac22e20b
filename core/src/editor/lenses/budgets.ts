/**
 * Builds the disk and memory lenses of a section. Each shows today's numbers for the worst budget among the section's
 * nodes. A lens has titles, a note that gives the reason for a warning, and sentences for its hover.
 */

import { storageFigures } from '../../answers/size/figures/storage';
import { plannedMonths } from '../../answers/size/schedule/period';
import { type Template, tr } from '../../base/messages/message';
import {
  naturalByteFamily,
  printBytes,
  printHardwareBytes,
  printShare,
  printUse,
  roundUpToPrintedBytes,
} from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';
import type { Instance } from '../../input/cluster/cluster';
import { budgetsOf } from '../../model/budgets/budgets';
import type { SpaceBudget } from '../../model/budgets/disk/space';
import { observedMemory } from '../../model/budgets/memory/observed';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import type { Description } from '../../model/description/describe';
import { budgetMark } from '../../model/results/budget';
import type { OutcomeStatus } from '../../model/results/outcome';
import { dataUnitOf } from '../../model/sizing/data-unit';
import { type MemoryBudget, worstExcesses } from '../../model/sizing/memory/machines';
import type { SingleBudget } from '../../model/sizing/own-budget';
import {
  fullestBudget,
  namedParts,
  printBudgetUse,
  tidbMemoryText,
  unknownMemoryText,
  usedBytesOf,
} from '../../present/summaries/size-budgets';
import { cacheComparison, storageComparison } from '../../present/summaries/size-lines';
import type { LensContext, LensFigure } from './figure';
import { roomSections } from './holds';
import { withMemoryAdvice } from './memory-advice';

const titles = {
  disk: tr('Disk {share}'),
  diskNeeded: tr('Needs a disk of {bytes}'),
  memory: tr('Memory {share}'),
  limits: tr('Memory limits {share}'),
  memoryNeeded: tr('Needs {bytes} of memory'),
  memoryNeededShort: tr('Memory ≥ {bytes}'),
  unknownMemory: tr('Memory: {bytes}'),
};

const notes = {
  disk: tr('needs a disk of {bytes}'),
  memory: tr('needs {bytes} of memory'),
  memoryLater: tr('needs {bytes} of memory within {months} months'),
  limits: tr('the settings allow {bytes} of memory'),
};

const sentences = {
  parts: tr('Today on {scope}: {parts}.'),
  part: tr('{name} {bytes}'),
  diskNeeded: tr('For the next {months} months it needs a disk of at least {bytes}.'),
  machine: tr('The machine {scope} has {total} of memory.'),
  shared: tr('The machine {scope} has {total} of memory for {count} processes.'),
  cap: tr('{scope} may use {total} of memory.'),
  noMemory: tr('No file gives the memory of {scope}.'),
  needs: tr('Needed today: {parts}.'),
  settingsFit: tr('Its settings allow {bytes}.'),
  settingsTooHigh: tr('Its settings allow {bytes}, so the kernel may kill a process under load.'),
  later: tr('In {months} months it needs {bytes}.'),
};

interface Budgets {
  memory: MemoryBudget;
  disk: SpaceBudget;
  s3: SpaceBudget;
}

/** Returns the budget that stands for the nodes in `month`, as in the table of `size`. */
export function worstBudget<Resource extends keyof Budgets>(
  described: Description,
  resource: Resource,
  nodes: readonly Instance[],
  month = 0,
): Budgets[Resource] | undefined {
  const ids = new Set(nodes.map(({ id }) => id));
  // Without growth, every month has the budgets of month 0.
  const budgetsOfNodes = budgetsOf(described, hasGrowth(described.demand) ? month : 0).filter(
    (one): one is Budgets[Resource] =>
      one.resource === resource && one.instances.some(({ id }) => ids.has(id)),
  );
  return fullestBudget(budgetsOfNodes);
}

/**
 * Returns the lens that shows how full the fullest disk is. Reserved space does not count as used. If the disk's size
 * is unknown, the lens shows the size to buy.
 */
export function diskFigures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const { described, format, language } = context;
  const today = worstBudget(described, 'disk', nodes);
  const atHorizon = worstBudget(described, 'disk', nodes, plannedMonths(described));
  // `leastBytes` is the smallest disk that is enough, or 0 if the need is unknown.
  if (today === undefined || atHorizon === undefined || today.leastBytes === 0) return [];
  const { totalBytes, scope } = today;
  const unitFamily = totalBytes === null ? 'decimal' : naturalByteFamily(totalBytes);
  const bytes = printBytes(
    totalBytes === null ? roundUpToPrintedBytes(atHorizon.leastBytes) : atHorizon.leastBytes,
    unitFamily,
  );
  const status = statusOf(today, atHorizon);
  const tooltip = format(sentences.parts, { scope, parts: partsText(context, today, unitFamily) });
  const explain = () => [
    tooltip,
    ...(totalBytes === null
      ? [format(sentences.diskNeeded, { months: plannedMonths(described), bytes })]
      : []),
    ...(nodes[0]?.role === 'tikv'
      ? storageComparison(
          {
            profile: described.demand.subject.profile,
            figures: storageFigures(described, language),
            dataUnit: dataUnitOf(described.demand),
          },
          language,
        )
      : []),
  ];
  if (totalBytes === null)
    return [{ status, titles: [format(titles.diskNeeded, { bytes })], tooltip, explain }];
  const { statedFill } = today;
  const usedBytes = statedFill === undefined ? usedBytesOf(today) : statedFill * totalBytes;
  const lensTitles = [
    ...(statedFill === undefined ? [] : [format(titles.disk, { share: printBudgetUse(today, totalBytes) })]),
    ...shareTitles(context, titles.disk, usedBytes, totalBytes),
  ];
  const reasons = () => (nodes[0]?.role === 'tikv' ? roomSections(context) : []);
  return [{ status, titles: lensTitles, note: format(notes.disk, { bytes }), tooltip, explain, reasons }];
}

/**
 * Returns the memory lens of the fullest machine or Pod. The budget has the status `warning` if there is enough memory
 * for the workload, but the settings let the processes take more than there is. The lens then shows what the settings
 * allow.
 */
export function memoryFigures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  return memoryUseFigures(context, nodes).map((figure) => withMemoryAdvice(figure, context, nodes));
}

function memoryUseFigures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const { described, format, language } = context;
  const today = worstBudget(described, 'memory', nodes);
  const atHorizon = worstBudget(described, 'memory', nodes, plannedMonths(described));
  if (today === undefined || atHorizon === undefined || today.parts.length === 0) return [];
  // The worst overrun, if any: `bytes` are taken, but the machine or a process's cap provides only `availableBytes`.
  const [excess] = worstExcesses([today]);
  const totalBytes = excess?.availableBytes ?? today.totalBytes;
  const unitFamily = totalBytes === null ? 'binary' : naturalByteFamily(totalBytes);
  const printRoughly = (bytes: number) => printBytes(bytes, unitFamily, 'rough');
  const takenBytes = excess?.bytes ?? today.neededBytes.mid;
  const status = statusOf(today, atHorizon);
  // `isComplete` is true if all parts of the need are known. `limitBytes` is the most that the settings allow.
  const explain = () => [
    memorySentence(context, today),
    ...(today.isComplete ? [format(sentences.needs, { parts: partsText(context, today, unitFamily) })] : []),
    ...(today.status === 'warning'
      ? [format(sentences.settingsTooHigh, { bytes: printRoughly(takenBytes) })]
      : []),
    ...(today.status === 'ok' && today.limitBytes !== null
      ? [format(sentences.settingsFit, { bytes: printRoughly(today.limitBytes) })]
      : []),
    ...observedMemory(described)
      .filter(({ role }) => nodes.some((node) => node.role === role))
      .flatMap(({ sentence, details }) =>
        [sentence, ...details].map(({ template, args }) => format(template, args)),
      ),
    ...(status === today.status
      ? []
      : [
          format(sentences.later, {
            months: plannedMonths(described),
            bytes: printRoughly(atHorizon.neededBytes.mid),
          }),
        ]),
    ...(nodes[0]?.role === 'tikv' ? cacheComparison(today, language) : []),
  ];
  const bytes = printRoughly(atHorizon.neededBytes.mid);
  const ofTidb = nodes[0]?.role === 'tidb' && tidbMemoryText(today, observedMemory(described), language);
  if (ofTidb && status !== 'warning') {
    const isRisk = observedMemory(described).some(({ role, isRisk }) => role === 'tidb' && isRisk);
    const mark = isRisk ? 'warning' : totalBytes === null ? undefined : status;
    return [
      { status: mark, titles: [format(titles.memory, { share: ofTidb }), ...(isRisk ? [] : [''])], explain },
    ];
  }
  if (totalBytes === null) return [{ titles: unknownMemoryTitles(context, today, atHorizon), explain }];
  const areLimitsTooHigh = today.status === 'warning';
  const note =
    status === today.status
      ? format(areLimitsTooHigh ? notes.limits : notes.memory, { bytes: printRoughly(takenBytes) })
      : format(notes.memoryLater, { bytes, months: plannedMonths(described) });
  const lensTitles = shareTitles(
    context,
    areLimitsTooHigh ? titles.limits : titles.memory,
    takenBytes,
    totalBytes,
  );
  return [{ status, titles: lensTitles, note, explain }];
}

/** Returns the titles for memory whose size no file gives: what the Pod requests, and the size to buy. */
function unknownMemoryTitles(context: LensContext, today: MemoryBudget, atHorizon: MemoryBudget): string[] {
  const { format, language } = context;
  const { advisedBytes, isAdvisedByNeed, requestedBytes } = atHorizon;
  const text = unknownMemoryText(today, atHorizon, language);
  if (text === undefined) return [''];
  if (advisedBytes === undefined) {
    const [, ...shorter] = shareTitles(context, titles.memory, today.neededBytes.mid, requestedBytes ?? 1);
    return [format(titles.memory, { share: text }), ...shorter];
  }
  if (!isAdvisedByNeed || requestedBytes) return [format(titles.unknownMemory, { bytes: text }), ''];
  const bytes = printHardwareBytes(advisedBytes);
  return [titles.memoryNeeded, titles.memoryNeededShort].map((title) => format(title, { bytes }));
}

/**
 * Returns the sentence on the available memory. It names a process's cap if that is the limit, or else the machine's
 * memory.
 */
function memorySentence({ format }: LensContext, budget: MemoryBudget): string {
  const { scope, totalBytes, instances } = budget;
  const cappedProcess = worstExcesses([budget])[0]?.capped;
  const bytes = cappedProcess?.capBytes ?? totalBytes;
  if (bytes === null) return format(sentences.noMemory, { scope });
  const total = printHardwareBytes(bytes);
  if (cappedProcess !== undefined) return format(sentences.cap, { scope: cappedProcess.instance.id, total });
  if (budget.processes.some(({ capBytes }) => capBytes === bytes))
    return format(sentences.cap, { scope, total });
  return format(instances.length > 1 ? sentences.shared : sentences.machine, {
    scope,
    total,
    count: instances.length,
  });
}

/** Returns today's status, or a warning if a budget that holds today fails within the horizon. */
function statusOf(today: SingleBudget, atHorizon: SingleBudget): OutcomeStatus {
  return today.status === 'ok' && atHorizon.status === 'failed' ? 'warning' : budgetMark(today);
}

/** Returns the long title, such as `Disk 53 % of 3 TB`, and the short one for a crowded line, `Disk 53 %`. */
function shareTitles(
  { format }: LensContext,
  template: Template,
  bytes: number,
  totalBytes: number,
): string[] {
  return [printUse(bytes, totalBytes), printShare(bytes / totalBytes, 'rough')].map((share) =>
    format(template, { share }),
  );
}

function partsText({ format, language }: LensContext, budget: SingleBudget, unitFamily: ByteFamily): string {
  return namedParts({ ...budget, count: 1 }, language)
    .map(({ label, bytes }) =>
      format(sentences.part, { name: label, bytes: printBytes(bytes, unitFamily, 'rough') }),
    )
    .join(' · ');
}
