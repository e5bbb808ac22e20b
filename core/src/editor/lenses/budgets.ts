/** Builds the disk and memory lenses. Each shows today's figures of the worst budget among its nodes. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { type Template, tr } from '../../base/messages/message';
import { printBytes, printShare, printUse, roundedUp, roundFamily } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';
import type { Instance } from '../../input/cluster/cluster';
import { budgetsOf } from '../../model/budgets/budgets';
import type { SpaceBudget } from '../../model/budgets/disk/space';
import { observedMemory } from '../../model/budgets/memory/observed';
import type { Description } from '../../model/description/describe';
import { budgetMark } from '../../model/results/budget';
import type { OutcomeStatus } from '../../model/results/outcome';
import { type MemoryBudget, worstExcesses } from '../../model/sizing/memory/machines';
import type { OwnBudget } from '../../model/sizing/own-budget';
import { namedParts, tightestOf, usedBytesOf } from '../../present/summaries/size-budgets';
import type { LensContext, LensFigure } from './figure';

const titles = {
  disk: tr('Disk {share}'),
  diskNeeded: tr('Needs a disk of {bytes}'),
  memory: tr('Memory {share}'),
  limits: tr('Memory limits {share}'),
  memoryNeeded: tr('Memory ≥ {bytes}'),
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
  least: tr('For the next {months} months it needs a disk of at least {bytes}.'),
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

/** Returns the budget with the worst status among those that the nodes use in `month`. The fullest wins a tie. */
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

/** Returns the lens of the fullest disk's use, without reserved space. For an unknown disk, it shows the size to buy. */
export function diskFigures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const { described, format } = context;
  const today = worstBudget(described, 'disk', nodes);
  const later = worstBudget(described, 'disk', nodes, usualHorizon);
  if (today === undefined || later === undefined || today.leastBytes === 0) return [];
  const { totalBytes, scope } = today;
  const family = totalBytes === null ? 'decimal' : roundFamily(totalBytes);
  const bytes = printBytes(totalBytes === null ? roundedUp(later.leastBytes) : later.leastBytes, family);
  const status = statusOf(today, later);
  const explain = () => [
    format(sentences.parts, { scope, parts: partsText(context, today, family) }),
    ...(totalBytes === null ? [format(sentences.least, { months: usualHorizon, bytes })] : []),
  ];
  if (totalBytes === null) return [{ status, titles: [format(titles.diskNeeded, { bytes })], explain }];
  const own = shareTitles(context, titles.disk, usedBytesOf(today), totalBytes);
  return [{ status, titles: own, note: format(notes.disk, { bytes }), explain }];
}

/** Returns the memory lens of the fullest machine or Pod. If only the process limits are too high, it shows their sum. */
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
  const bytes = rough(later.neededBytes.mid);
  if (total === null)
    return today.isComplete ? [{ titles: [format(titles.memoryNeeded, { bytes })], explain }] : [];
  const isLimits = today.status === 'warning';
  const note =
    status === today.status
      ? format(isLimits ? notes.limits : notes.memory, { bytes: rough(taken) })
      : format(notes.memoryLater, { bytes, months: usualHorizon });
  const own = shareTitles(context, isLimits ? titles.limits : titles.memory, taken, total);
  return [{ status, titles: own, note, explain }];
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

/** Returns today's status, or a warning if a budget that holds today fails within the horizon. */
function statusOf(today: OwnBudget, later: OwnBudget): OutcomeStatus {
  return today.status === 'ok' && later.status === 'failed' ? 'warning' : budgetMark(today);
}

/** Returns the long title, such as `Disk 53 % of 3 TB`, and the short one for a crowded line, `Disk 53 %`. */
function shareTitles({ format }: LensContext, words: Template, bytes: number, total: number): string[] {
  return [printUse(bytes, total), printShare(bytes / total, 'rough')].map((share) =>
    format(words, { share }),
  );
}

function partsText({ format, language }: LensContext, budget: OwnBudget, family: ByteFamily): string {
  return namedParts({ ...budget, count: 1 }, language)
    .map(({ label, bytes }) =>
      format(sentences.part, { name: label, bytes: printBytes(bytes, family, 'rough') }),
    )
    .join(' · ');
}
