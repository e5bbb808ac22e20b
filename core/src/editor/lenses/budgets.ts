/**
 * Builds the disk and memory lenses of a section. Each shows today's numbers for the worst budget among the section's
 * nodes. A lens has titles, a note that gives the reason for a warning, and sentences for its hover.
 */

import { storageFigures } from '../../answers/size/figures/storage';
import { machineMemoryOf, memoryTitleOf } from '../../answers/size/memory/by-process';
import { poolTrouble } from '../../answers/size/memory/pools';
import { observedTrouble } from '../../answers/size/memory-check';
import { plannedMonths } from '../../answers/size/schedule/period';
import { remembered } from '../../base/collections/remembered';
import type { Role } from '../../base/facts/roles';
import { type Message, render, type Template, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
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
import { memoryBudgetsOf } from '../../model/budgets/memory/loaded';
import { observedMemory } from '../../model/budgets/memory/observed';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import type { Description } from '../../model/description/describe';
import { budgetMark } from '../../model/results/budget';
import type { OutcomeStatus } from '../../model/results/outcome';
import type { MachineMemory } from '../../model/results/size/memory-rows';
import { dataUnitOf } from '../../model/sizing/data-unit';
import { type MemoryBudget, worstExcesses } from '../../model/sizing/memory/machines';
import type { SingleBudget } from '../../model/sizing/own-budget';
import { memoryRowsSection } from '../../present/summaries/memory/rows';
import {
  fullestBudget,
  namedParts,
  printBudgetUse,
  tidbMemoryText,
  unknownMemoryText,
  usedBytesOf,
  withoutUnitOf,
} from '../../present/summaries/size/budgets';
import { cacheComparison, storageComparison } from '../../present/summaries/size/lines';
import type { Section } from '../../present/summary';
import type { LensContext, LensFigure } from './figure';
import { roomSections } from './holds';
import { withMemoryAdvice } from './memory-advice';

const titles = {
  disk: tr('Disk {share}'),
  diskNeeded: tr('Needs a disk of {bytes}'),
  memory: tr('Memory {share}'),
  mayTake: tr('Memory: may take {bytes} of {total}'),
  mayTakeShort: tr('Memory {bytes} of {total}'),
  pools: tr('Connections may not fit'),
  memoryNeeded: tr('Needs {bytes} of memory'),
  memoryNeededShort: tr('Memory ≥ {bytes}'),
  unknownMemory: tr('Memory: {bytes}'),
};

const notes = {
  disk: tr('needs a disk of {bytes}'),
  memory: tr('needs {bytes} of memory'),
  memoryLater: tr('needs {bytes} of memory within {months} months'),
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

/** The roles in the order in which their sections speak for a shared machine. */
const speakers: readonly Role[] = ['tikv', 'tiflash', 'tidb', 'pd'];

/** Returns the nodes whose section shows the memory of their machine, so that a shared machine has one lens. */
export function nodesWithOwnMemory(described: Description, nodes: readonly Instance[]): Instance[] {
  const rank = ({ role }: Instance) => (speakers.includes(role) ? speakers.indexOf(role) : speakers.length);
  const silent = new Set(
    memoryBudgetsOf(described, 0).flatMap(({ instances }) => {
      const first = instances.length > 1 ? Math.min(...instances.map(rank)) : undefined;
      return instances.flatMap((one) => (first === undefined || rank(one) === first ? [] : one.id));
    }),
  );
  // A measurement and the connections are about TiDB, and not about its machine.
  return nodes.filter(({ id, role }) => !silent.has(id) || (role === 'tidb' && tidbTroubleOf(described)));
}

const tidbTroubleOf = remembered(
  (described: Description) =>
    observedTrouble(described, 'tidb') ?? poolTrouble(described, plannedMonths(described)),
);

/**
 * Returns the memory lens of the fullest machine or Pod. If the need fits, but the settings let the processes take more
 * than there is, the lens shows what they may take.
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
  const status = statusOf(today, atHorizon);
  const bytes = printRoughly(atHorizon.neededBytes.mid);
  const isTidb = nodes[0]?.role === 'tidb';
  const ownTrouble = isTidb && status !== 'failed' ? tidbTroubleOf(described) : undefined;
  const reasons = () => memoryRowSections(context, today);
  const inWords = (...texts: readonly Message[]) => texts.map((text) => render(text, language));
  const explain = () => [
    ...(ownTrouble?.guess ? inWords(paragraph([ownTrouble.guess.sentence, ownTrouble.guess.advice])) : []),
    // The rows say the same, and more.
    ...(excess?.status === 'warning' ? [] : [memorySentence(context, today)]),
    ...(today.isComplete && excess?.status !== 'warning'
      ? [format(sentences.needs, { parts: partsText(context, today, unitFamily) })]
      : []),
    ...observedMemory(described)
      .filter(({ role }) => nodes.some((node) => node.role === role))
      .flatMap(({ sentence, details }) => inWords(sentence, ...details)),
    ...(status === today.status
      ? []
      : [format(sentences.later, { months: plannedMonths(described), bytes })]),
    ...(nodes[0]?.role === 'tikv' && excess === undefined ? cacheComparison(today, language) : []),
  ];
  const ofTidb = isTidb && tidbMemoryText(today, observedMemory(described), language);
  if (ownTrouble) {
    const [headline = ''] = inWords(...ownTrouble.headlines);
    const title =
      ofTidb && observedTrouble(described, 'tidb')
        ? format(titles.memory, { share: ofTidb })
        : format(titles.pools);
    return [
      { status: 'warning', titles: [title], note: ownTrouble.guess ? headline : undefined, explain, reasons },
    ];
  }
  if (ofTidb && status !== 'warning')
    return [
      {
        status: totalBytes === null ? undefined : status,
        titles: [format(titles.memory, { share: ofTidb }), ''],
        explain,
        reasons,
      },
    ];
  if (totalBytes === null) return [{ titles: unknownMemoryTitles(context, today, atHorizon), explain }];
  if (excess?.status === 'warning') {
    const total = printHardwareBytes(totalBytes);
    const allowed = printBytes(memoryTitleOf(described, today)?.bytes ?? excess.bytes, unitFamily);
    const args = { bytes: withoutUnitOf(total, allowed), total };
    // A finding already underlines the setting, so the section gets no note.
    return [
      {
        status,
        titles: [titles.mayTake, titles.mayTakeShort].map((one) => format(one, args)),
        note: '',
        explain,
        reasons,
      },
    ];
  }
  const takenBytes = excess?.bytes ?? today.neededBytes.mid;
  const note =
    status === today.status
      ? format(notes.memory, { bytes: printRoughly(takenBytes) })
      : format(notes.memoryLater, { bytes, months: plannedMonths(described) });
  return [
    { status, titles: shareTitles(context, titles.memory, takenBytes, totalBytes), note, explain, reasons },
  ];
}

/** Returns the table of a machine's processes, for a hover. */
export function memoryRowSections({ described, language }: LensContext, budget: MemoryBudget): Section[] {
  const machine = machineMemoryOf(described, budget);
  // The heading of the hover has the mark.
  return machine
    ? [memoryRowsSection({ ...rendered<MachineMemory>(machine, language), status: 'ok' }, language)]
    : [];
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
