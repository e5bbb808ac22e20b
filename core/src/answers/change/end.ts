/** Compares the end state of a change with today. Whatever gets worse becomes a refusal or a risk. */

import { remembered } from '../../base/collections/remembered';
import { roleName } from '../../base/facts/roles';
import { message, type Template, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { describeAfterChange } from '../../model/description/after-change';
import type { Description } from '../../model/description/describe';
import { ordersOf } from '../size/needs';
import { type Fault, worsening } from '../size/worsened';
import { changesPlacement } from './difference/placement';
import type { Runbook } from './runbook';
import { withDriftedNodes } from './running/drift';

const afterwards = tr('After the change: {why}');

const missed = tr('The objective survive: {level} would not hold. {why}');

const unknownCores = tr(
  'The CPU use of {role} was measured on an unknown number of cores, so it is unknown whether {cores} cores are enough.',
);

export const moreSpace = tr(
  'Keep more stores, add some, or grow the disks first. The data needs {stores} TiKV of this size.',
);

const moreNodes = tr('Keep more nodes or cores, or add larger nodes first.');

const otherObjective = tr('Leave this part of the change out, or change the objective.');

/** The alternatives to suggest, keyed by the resource that runs short or else by the condition. */
const waysOut: Readonly<Record<string, Template>> = {
  'disk-space': moreSpace,
  connections: tr('Keep more TiDB servers, or allow each more connections.'),
  memory: tr('Keep the caches smaller, or give the nodes more memory first.'),
  quorums: tr('Keep or add stores, so that no {level} has half of the copies of a Region.'),
  pd: tr('Keep or add PD members, so that no {level} has half of them.'),
  tidb: tr('Keep or add a TiDB server in another {level}.'),
  tiproxy: tr('Keep or add a TiProxy in another {level}.'),
};

/** Describes the new files with today's dumps and load. Observed values always refer to today's nodes. */
export const endOf = remembered(({ sides: { today, wanted }, difference }: Runbook): Description => {
  const { removed, redeployed, relabelled, settings, placement } = difference;
  const pdSettings = settings.flatMap(({ role, key }) => (role === 'pd' ? key : []));
  const { observed = {}, workload } = today.plan ?? {};
  const plan = wanted.plan && {
    ...wanted.plan,
    observed,
    workload: { ...workload, ...wanted.plan.workload },
  };
  return describeAfterChange(today.description, withDriftedNodes(wanted.cluster, today.cluster), plan, {
    replaced: new Set([...removed, ...redeployed.map(([old]) => old)].map(({ id }) => id)),
    relabelled: new Set(relabelled.map(({ id }) => id)),
    pdSettings,
    rules: changesPlacement(placement) || pdSettings.some((key) => key.startsWith('replication.')),
  });
});

/** Returns the number of TiKV stores that `size` recommends for the end of a change that leaves too few. */
export function storesNeeded(book: Runbook): number {
  const tikv = ordersOf(endOf(book), 0).find(({ component }) => component === 'tikv');
  return tikv === undefined ? 0 : Math.max(tikv.present + 1, tikv.count.mid);
}

/** Refuses a change that ends overloaded or misses an objective of its plan. Reports other regressions as risks. */
export function* judgingEnd(book: Runbook): Steps<void> {
  const { today, wanted } = book.sides;
  const end = endOf(book);
  const { worse: faults, old } = yield* worsening(today.description, end);
  const fatal = book.steps.length === 0 ? [] : faults.filter(({ isFatal }) => isFatal);
  const objective = wanted.plan?.objectives.survive;
  // One cause breaks many conditions, so only the most direct condition is reported.
  const [own = [], ofLosses = []] = [true, false].map((isAllUp) =>
    fatal.filter(({ what, level }) => !what.startsWith('objectives.') && (level === undefined) === isAllUp),
  );
  const named = [own, ofLosses, fatal].find((some) => some.length > 0) ?? [];
  for (const { what, level, resource, why } of firstOfEach(named)) {
    const instead = waysOut[resource ?? what] ?? (resource === undefined ? otherObjective : moreNodes);
    const args = { why, level: level ?? 'machine', stores: instead === moreSpace ? storesNeeded(book) : 0 };
    if (level === undefined) book.refuse({ reason: afterwards, instead }, what, args);
    else book.refuse({ reason: missed, instead }, 'objectives.survive', args, objective?.at);
  }
  // A user may add or remove nodes to meet an objective, so report an objective that is still missed.
  const { added, removed } = book.difference;
  const stillMissed = old.filter(
    ({ what, isFatal }) => isFatal && what.startsWith('objectives.') && added.length + removed.length > 0,
  );
  book.risks.push(...firstOfEach([...faults, ...stillMissed]).map(({ why }) => message(afterwards, { why })));
  nameUnknownCores(book, end);
}

/** Reports a newly added CPU limit as a risk, because a use measured on an unknown number of cores cannot be converted. */
function nameUnknownCores(book: Runbook, end: Description): void {
  const { today } = book.sides;
  for (const role of ['tidb', 'tikv'] as const) {
    const [was, is] = [today.description, end].map(({ demand }) => demand.subject.shapes[role].cpuCores);
    const hasLimit = book.difference.kept.some(
      (one) => one.role === role && one.resources.cpuCores?.origin === 'file',
    );
    if (was === undefined && is !== undefined && hasLimit && today.plan?.observed[`${role}Cpu`] !== undefined)
      book.risks.push(message(unknownCores, { role: roleName(role), cores: is }));
  }
}

/**
 * Returns the worst fault of each condition, and of each component for `nodes`. A loss and the objective `survive`
 * can report the same fault, so only one of the two is kept.
 */
function firstOfEach(all: readonly Fault[]): Fault[] {
  const isSurvive = ({ what }: Fault) => what === 'objectives.survive';
  // If the result of a loss is unknown, keep the objective's sentence, which says what to add to the plan.
  const isRepeated = (fault: Fault) =>
    fault.status === 'unknown'
      ? fault.level !== undefined && all.some((one) => isSurvive(one) && one.status === 'unknown')
      : isSurvive(fault) && all.some(({ level, status }) => level !== undefined && status === 'failed');
  const faults = all.filter((fault) => !isRepeated(fault));
  const keyOf = ({ what, part }: Fault) => (what === 'nodes' ? part : what);
  return faults.filter((fault, at) => faults.findIndex((one) => keyOf(one) === keyOf(fault)) === at);
}
