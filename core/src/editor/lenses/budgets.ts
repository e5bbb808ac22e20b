/**
 * Builds the disk and memory lenses of a section. Each shows today's numbers for the worst budget among the section's
 * nodes. A lens has titles, a note that gives the reason for a warning, and sentences for its hover.
 */

import { storageFigures } from '../../answers/size/figures/storage';
import { shownLimitOf } from '../../answers/size/holds/holds';
import { machineMemoryOf, memoryTitleOf } from '../../answers/size/memory/by-process';
import { poolTrouble } from '../../answers/size/memory/pools';
import { observedTrouble } from '../../answers/size/memory-check';
import { plannedMonths } from '../../answers/size/schedule/period';
import { remembered } from '../../base/collections/remembered';
import type { Role } from '../../base/facts/roles';
import { type Message, render, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
import {
  naturalByteFamily,
  printBytes,
  printHardwareBytes,
  printMostShare,
  printShare,
  printUse,
  roundUpToPrintedBytes,
} from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';
import { hardwareKeyOf } from '../../generate/plan/hardware';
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
} from '../../present/summaries/size/budgets';
import { cacheComparison, storageComparison } from '../../present/summaries/size/lines';
import type { Section } from '../../present/summary';
import type { LensContext, LensFigure } from './figure';
import { hasSlowHoldings, roomSections } from './holds';
import { withMemoryAdvice } from './memory-advice';
import { withBenefit } from './memory-benefit';
import { memorySizeTitles } from './memory-size';

const titles = {
  disks: tr('Disks {share} full'),
  fullest: tr('Disks up to {share} full'),
  shortDisks: tr('Disks {share}'),
  withLimit: tr('{fill}, limit {limit}'),
  diskNeeded: tr('Needs {bytes} per disk'),
  memory: tr('Memory {share} used'),
  tooMuch: tr('Memory {share} needed'),
  measured: tr('{bytes} of memory used'),
  mayTake: tr('May take {bytes} of memory, has {total}'),
  peak: tr('Memory may peak at {bytes}'),
  pools: tr('Connections may not fit'),
};

const headings = { disk: tr('Disk {share}'), memory: tr('Memory {share}') };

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
  return fullestBudget(budgetsOfNodes(described, resource, nodes, month));
}

function budgetsOfNodes<Resource extends keyof Budgets>(
  described: Description,
  resource: Resource,
  nodes: readonly Instance[],
  month: number,
): Budgets[Resource][] {
  const ids = new Set(nodes.map(({ id }) => id));
  // Without growth, every month has the budgets of month 0.
  return budgetsOf(described, hasGrowth(described.demand) ? month : 0).filter(
    (one): one is Budgets[Resource] =>
      one.resource === resource && one.instances.some(({ id }) => ids.has(id)),
  );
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
  const figure = { status, topic: 'disks', tooltip, explain } as const;
  if (totalBytes === null) {
    const asks = hardwareKeyOf(described.source.cluster, today.instances[0]?.id ?? '', 'disk');
    return [{ ...figure, titles: [format(titles.diskNeeded, { bytes })], asks }];
  }
  const share = printShare(fillOf(today), 'rough');
  const isEven = budgetsOfNodes(described, 'disk', nodes, 0).every(
    (one) => printShare(fillOf(one), 'rough').text === share.text,
  );
  const fills = [...(isEven ? [] : [titles.fullest]), titles.disks].map((title) => format(title, { share }));
  // The limit takes a search, which the quick lenses cannot wait for.
  const hasLimit =
    nodes[0]?.role === 'tikv' && !context.isQuick && !hasSlowHoldings(described.source.cluster);
  const limit = hasLimit ? shownLimitOf(described) : null;
  const withLimit =
    limit &&
    [...fills, format(titles.shortDisks, { share })].map((fill) =>
      format(titles.withLimit, { fill, limit: printMostShare(limit.fill) }),
    );
  return [
    {
      ...figure,
      ...(withLimit
        ? { titles: [...withLimit, ...fills.slice(-1)], hasLastResort: true }
        : { titles: fills }),
      heading: format(headings.disk, { share: printBudgetUse(today, totalBytes) }),
      note: format(notes.disk, { bytes }),
      reasons: () => (nodes[0]?.role === 'tikv' ? roomSections(context) : []),
    },
  ];
}

function fillOf(disk: SpaceBudget): number {
  return disk.statedFill ?? usedBytesOf(disk) / (disk.totalBytes ?? Number.POSITIVE_INFINITY);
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
  return memoryUseFigures(context, nodes).flatMap((figure) => withMemoryAdvice(figure, context, nodes));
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
  const ofTidb = isTidb ? tidbMemoryText(today, observedMemory(described), language) : undefined;
  const sizeBytes =
    totalBytes ?? (atHorizon.advisedBytes === undefined ? atHorizon.requestedBytes : undefined);
  const figure = { status: totalBytes === null ? undefined : status, explain, reasons };
  if (ownTrouble || (ofTidb && status !== 'warning')) {
    const measuredBytes = observedMemory(described).find(({ role }) => role === 'tidb')?.observedBytes;
    const own = {
      titles:
        measuredBytes === undefined
          ? memorySizeTitles(context, atHorizon, nodes).titles
          : [
              sizeBytes
                ? useTitle(context, measuredBytes, sizeBytes)
                : format(titles.measured, { bytes: printHardwareBytes(measuredBytes) }),
            ],
      heading: ofTidb && format(headings.memory, { share: ofTidb }),
    };
    if (!ownTrouble) return [withBenefit({ ...figure, ...own }, context, today, nodes)];
    const [headline = ''] = inWords(...ownTrouble.headlines);
    return [
      {
        ...figure,
        ...(ofTidb && observedTrouble(described, 'tidb') ? own : { titles: [format(titles.pools)] }),
        status: 'warning',
        note: ownTrouble.guess ? headline : undefined,
      },
    ];
  }
  if (!sizeBytes) return [{ ...memorySizeTitles(context, atHorizon, nodes), explain }];
  if (excess?.status === 'warning') {
    const args = {
      bytes: printBytes(memoryTitleOf(described, today)?.bytes ?? excess.bytes, unitFamily),
      total: printHardwareBytes(sizeBytes),
    };
    // A finding already underlines the setting, so the section gets no note.
    return [{ ...figure, titles: [titles.mayTake, titles.peak].map((one) => format(one, args)), note: '' }];
  }
  const takenBytes = excess?.bytes ?? today.neededBytes.mid;
  const use = totalBytes === null ? unknownMemoryText(today, atHorizon, language) : undefined;
  const used = {
    ...figure,
    titles: [useTitle(context, takenBytes, sizeBytes)],
    heading: format(headings.memory, { share: use ?? printUse(takenBytes, sizeBytes) }),
    note:
      status === today.status
        ? format(notes.memory, { bytes: printRoughly(takenBytes) })
        : format(notes.memoryLater, { bytes, months: plannedMonths(described) }),
  };
  return [withBenefit(used, context, today, nodes)];
}

/** Returns the title for a use of memory, such as `Memory 57 % used`. */
export function useTitle({ format }: LensContext, bytes: number, totalBytes: number): string {
  const share = printShare(bytes / totalBytes, 'rough');
  return format(bytes > totalBytes ? titles.tooMuch : titles.memory, { share });
}

/** Returns the table of a machine's processes, for a hover. */
export function memoryRowSections({ described, language }: LensContext, budget: MemoryBudget): Section[] {
  const machine = machineMemoryOf(described, budget);
  // The heading of the hover has the mark.
  return machine
    ? [memoryRowsSection({ ...rendered<MachineMemory>(machine, language), status: 'ok' }, language)]
    : [];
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

function partsText({ format, language }: LensContext, budget: SingleBudget, unitFamily: ByteFamily): string {
  return namedParts({ ...budget, count: 1 }, language)
    .map(({ label, bytes }) =>
      format(sentences.part, { name: label, bytes: printBytes(bytes, unitFamily, 'rough') }),
    )
    .join(' · ');
}
