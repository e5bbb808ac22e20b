/** The lenses of disk and memory. Each shows the worst budget of its nodes, with today's figures. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { usableBytes } from '../../answers/size/usable';
import { type Template, tr } from '../../base/messages/message';
import { printBytes, printPart, printShare, roundedUp, roundFamily } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';
import type { Instance } from '../../input/cluster/cluster';
import { budgetsOf } from '../../model/budgets/budgets';
import type { SpaceBudget } from '../../model/budgets/disk/space';
import { observedMemory } from '../../model/budgets/memory/observed';
import type { Description } from '../../model/description/describe';
import { budgetMark } from '../../model/results/budget';
import type { OutcomeStatus } from '../../model/results/outcome';
import { familiesOf } from '../../model/sizing/families';
import { type MemoryBudget, worstExcesses } from '../../model/sizing/memory/machines';
import type { OwnBudget } from '../../model/sizing/own-budget';
import { namedParts, tightestOf, usedBytesOf } from '../../present/summaries/size-budgets';
import type { LensContext, LensFigure } from './figure';

const titles = {
  disk: tr('Disk {part} of {total}'),
  diskTight: tr('Disk {part}/{total}'),
  diskShare: tr('Disk {share}'),
  diskSize: tr('Disk {total}'),
  diskNeeded: tr('Disk: needs {bytes}'),
  diskLeast: tr('Disk ≥ {bytes}'),
  usable: tr('{bytes} usable'),
  memory: tr('Memory {part} of {total}'),
  memoryTight: tr('Memory {part}/{total}'),
  memoryShare: tr('Memory {share}'),
  limits: tr('Memory limits {part} of {total}'),
  limitsShare: tr('Memory limits {share}'),
  memoryNeeded: tr('Memory: needs {bytes}'),
  memoryLeast: tr('Memory ≥ {bytes}'),
  memoryUnknown: tr('Memory unknown'),
};

const sentences = {
  parts: tr('Today on {scope}: {parts}.'),
  part: tr('{name} {bytes}'),
  least: tr('For the next {months} months it needs a disk of at least {bytes}.'),
  usable: tr('The disks hold {bytes} of data, counted as one copy before compression.'),
  machine: tr('The machine {scope} has {total} of memory.'),
  shared: tr('The machine {scope} has {total} of memory for {count} processes.'),
  cap: tr('{scope} may use {total} of memory.'),
  noMemory: tr('No file gives the memory of {scope}.'),
  needs: tr('Needed today: {parts}.'),
  limit: tr('Its settings allow {bytes}.'),
  limits: tr('Its settings allow {bytes}, so the kernel may kill a process under load.'),
  later: tr('In {months} months it needs {bytes}.'),
};

interface Budgets {
  memory: MemoryBudget;
  disk: SpaceBudget;
  s3: SpaceBudget;
}

/** Of the budgets that these nodes use in `month`: the worst, and of those the fullest. */
export function worstBudget<Resource extends keyof Budgets>(
  described: Description,
  resource: Resource,
  nodes: readonly Instance[],
  month = 0,
): Budgets[Resource] | undefined {
  const { growth, qpsGrowth } = described.demand.subject.plan?.workload ?? {};
  const ids = new Set(nodes.map(({ id }) => id));
  const own = budgetsOf(described, (growth ?? qpsGrowth) ? month : 0).filter(
    (one): one is Budgets[Resource] =>
      one.resource === resource && one.instances.some(({ id }) => ids.has(id)),
  );
  return tightestOf(own);
}

/** What the fullest disk holds, without the room that it keeps free. Of an unknown disk, the size to buy. */
export function diskFigures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const { described, format } = context;
  const today = worstBudget(described, 'disk', nodes);
  const later = worstBudget(described, 'disk', nodes, usualHorizon);
  if (today === undefined || later === undefined) return [];
  const { totalBytes, scope } = today;
  const family = totalBytes === null ? 'decimal' : roundFamily(totalBytes);
  if (today.leastBytes === 0) return totalBytes === null ? [] : [emptyDisk(context, nodes, totalBytes)];
  const bytes = printBytes(roundedUp(later.leastBytes), family);
  const explain = () => [
    format(sentences.parts, { scope, parts: partsText(context, today, family) }),
    format(sentences.least, { months: usualHorizon, bytes }),
  ];
  if (totalBytes === null)
    return [
      { titles: [titles.diskNeeded, titles.diskLeast].map((words) => format(words, { bytes })), explain },
    ];
  const used = usedBytesOf(today);
  const own = shareTitles(context, [titles.disk, titles.diskTight, titles.diskShare], used, totalBytes);
  return [{ status: statusOf(today, later), titles: own, explain }];
}

/** Where nobody says how much data there is: what the disks of TiKV would hold, and of others their size. */
function emptyDisk(
  { described, format }: LensContext,
  nodes: readonly Instance[],
  total: number,
): LensFigure {
  const { sheet, subject } = described.demand;
  const share = sheet.value('usable_share')?.mid;
  const isAll = nodes[0]?.role === 'tikv' && nodes.length === subject.shapes.tikv.count;
  const usable = isAll && share !== undefined ? usableBytes(described, sheet, share) : undefined;
  if (usable === undefined)
    return { titles: [format(titles.diskSize, { total: printBytes(total, roundFamily(total)) })] };
  const bytes = printBytes(usable.mid, familiesOf(subject.cluster, subject.plan).data);
  return { titles: [format(titles.usable, { bytes })], explain: () => [format(sentences.usable, { bytes })] };
}

/** What the fullest machine or Pod needs. Where only the limits of its processes exceed it, their sum. */
export function memoryFigures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const { described, format } = context;
  const today = worstBudget(described, 'memory', nodes);
  const later = worstBudget(described, 'memory', nodes, usualHorizon);
  if (today === undefined || later === undefined || today.parts.length === 0) return [];
  const [excess] = worstExcesses([today]);
  const total = excess?.ofBytes ?? today.totalBytes;
  const family = total === null ? 'binary' : roundFamily(total);
  const rough = (bytes: number) => printBytes(bytes, family, 'rough');
  const taken = excess?.bytes ?? today.neededBytes.mid;
  const status = statusOf(today, later);
  const explain = () => [
    memorySentence(context, today),
    ...(today.isComplete ? [format(sentences.needs, { parts: partsText(context, today, family) })] : []),
    ...(today.status === 'warning' ? [format(sentences.limits, { bytes: rough(taken) })] : []),
    ...(today.status === 'ok' && today.limitBytes !== null
      ? [format(sentences.limit, { bytes: rough(today.limitBytes) })]
      : []),
    ...observedMemory(described)
      .filter(({ role }) => nodes.some((node) => node.role === role))
      .flatMap(({ sentence, details }) =>
        [sentence, ...details].map(({ template, args }) => format(template, args)),
      ),
    ...(status === today.status
      ? []
      : [format(sentences.later, { months: usualHorizon, bytes: rough(later.neededBytes.mid) })]),
  ];
  if (total === null) {
    const bytes = rough(later.neededBytes.mid);
    // TiDB's memory follows its queries, so without them the figure is only a lower bound.
    const isLeast = today.components.includes('tidb') && !described.demand.subject.workload.knowsQueries;
    const known = isLeast ? [titles.memoryLeast] : [titles.memoryNeeded, titles.memoryLeast];
    const words = today.isComplete ? known : [titles.memoryUnknown];
    return [{ titles: words.map((one) => format(one, { bytes })), explain }];
  }
  const own =
    today.status === 'warning'
      ? shareTitles(context, [titles.limits, titles.limitsShare], taken, total)
      : shareTitles(context, [titles.memory, titles.memoryTight, titles.memoryShare], taken, total);
  return [{ status, titles: own, explain }];
}

function memorySentence({ format }: LensContext, budget: MemoryBudget): string {
  const { scope, totalBytes, instances } = budget;
  const capped = worstExcesses([budget])[0]?.capped;
  const bytes = capped?.capBytes ?? totalBytes;
  if (bytes === null) return format(sentences.noMemory, { scope });
  const total = printBytes(bytes, roundFamily(bytes));
  if (capped !== undefined) return format(sentences.cap, { scope: capped.instance.id, total });
  if (budget.processes.some(({ capBytes }) => capBytes === bytes))
    return format(sentences.cap, { scope, total });
  return format(instances.length > 1 ? sentences.shared : sentences.machine, {
    scope,
    total,
    count: instances.length,
  });
}

/** A budget that holds today and fails within the horizon is a warning. */
function statusOf(today: OwnBudget, later: OwnBudget): OutcomeStatus {
  return today.status === 'ok' && later.status === 'failed' ? 'warning' : budgetMark(today);
}

function shareTitles(
  { format }: LensContext,
  words: readonly Template[],
  bytes: number,
  total: number,
): string[] {
  const args = { ...printPart(bytes, total), share: printShare(bytes / total, 'rough') };
  return words.map((one) => format(one, args));
}

function partsText({ format, language }: LensContext, budget: OwnBudget, family: ByteFamily): string {
  return namedParts({ ...budget, count: 1 }, language)
    .map(({ label, bytes }) =>
      format(sentences.part, { name: label, bytes: printBytes(bytes, family, 'rough') }),
    )
    .join(' · ');
}
