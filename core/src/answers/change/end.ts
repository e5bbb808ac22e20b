/**
 * Compares the end state of a change with today. A fault is a condition that does not hold. Each new or worsened fault
 * becomes a refusal or a risk.
 */

import { roleName } from '../../base/facts/roles';
import { message, type Template, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import type { Description } from '../../model/description/describe';
import { refusalTrouble } from '../conditions/full-disks';
import { ordersOf } from '../size/verdict/accepted-orders';
import { limitingSettingsOf } from '../size/verdict/limiting-settings';
import { throttleNotes } from '../size/verdict/throttle-notes';
import { type UnmetCondition, worsening } from '../size/worsened';
import type { Runbook } from './runbook';

const afterChange = tr('After the change: {why}');

const objectiveMissed = tr('The cluster would miss the objective `survive: {level}` of its plan file. {why}');

const unknownCores = tr(
  'The CPU use of {role} was measured on an unknown number of cores, so it is unknown whether {cores} cores are enough.',
);

export const moreSpaceAdvice = tr(
  'Keep more stores, add some, or grow the disks first. The data needs {stores} TiKV of this size.',
);

const moreNodes = tr('Keep more nodes or cores, or add larger nodes first.');

const otherLimit = tr('{throttle} Choose another value.');

const otherObjective = tr(
  'Leave out the part of the change that causes this, or change the objective in the plan file.',
);

/** The alternatives to suggest, keyed by the resource that runs short or else by the condition. */
const alternatives: Readonly<Record<string, Template>> = {
  'disk-space': moreSpaceAdvice,
  connections: tr('Keep more TiDB servers, or allow each more connections.'),
  memory: tr('Keep the caches smaller, or give the nodes more memory first.'),
  quorums: tr('Keep or add stores, so that each {level} has fewer than half of the replicas of a Region.'),
  pd: tr('Keep or add PD members, so that each {level} has fewer than half of them.'),
  tidb: tr('Keep or add a TiDB server in another {level}.'),
  tiproxy: tr('Keep or add a TiProxy in another {level}.'),
};

/**
 * Returns the number of TiKV stores that `size` recommends after the change. Call it only if the change leaves too few
 * stores.
 */
export function storesNeeded(runbook: Runbook): number {
  const tikv = ordersOf(runbook.sides.end(), 0).find(({ component }) => component === 'tikv');
  return tikv === undefined ? 0 : Math.max(tikv.present + 1, tikv.count.mid);
}

/** Refuses a change that ends overloaded or misses an objective of its plan. Reports other regressions as risks. */
export function* judgingEnd(runbook: Runbook): Steps<void> {
  const { today, wanted } = runbook.sides;
  const end = runbook.sides.end();
  const { worse: faults, old: oldFaults } = yield* worsening(today.described, end);
  const fatal = runbook.steps.length === 0 ? [] : faults.filter(({ isFatal }) => isFatal);
  const objective = wanted.plan?.objectives.survive;
  // One cause breaks many conditions, so only the most direct faults are reported. Take the first non-empty group:
  // - the faults with all nodes up, which have no `level`
  // - the faults after a loss
  // - the missed objectives
  const [faultsWithAllUp = [], faultsAfterLoss = []] = [true, false].map((isAllUp) =>
    fatal.filter(({ what, level }) => !what.startsWith('objectives.') && (level === undefined) === isAllUp),
  );
  const reported = [faultsWithAllUp, faultsAfterLoss, fatal].find((group) => group.length > 0) ?? [];
  const limitsOf = (described: Description) => [
    ...throttleNotes(described),
    ...limitingSettingsOf(described).map(({ fact }) => fact),
  ];
  const oldThrottles = limitsOf(today.described).map(({ args }) => JSON.stringify(args));
  const throttle = limitsOf(end).find(({ args }) => !oldThrottles.includes(JSON.stringify(args)));
  for (const { what, level, resource, why } of onePerCondition(reported)) {
    // With all nodes up, full disks can cost Regions their quorum. Other places for the replicas would not help.
    const cause = what === 'quorums' && level === undefined && refusalTrouble(end) ? 'disk-space' : what;
    const usual = alternatives[resource ?? cause] ?? (resource === undefined ? otherObjective : moreNodes);
    const instead = throttle && resource !== undefined ? otherLimit : usual;
    const args = {
      why,
      throttle: throttle ?? '',
      level: level ?? 'machine',
      stores: instead === moreSpaceAdvice ? storesNeeded(runbook) : 0,
    };
    if (level === undefined) runbook.refuse({ reason: afterChange, instead }, what, args);
    else runbook.refuse({ reason: objectiveMissed, instead }, 'objectives.survive', args, objective?.at);
  }
  // If nodes are added or removed, also report an objective that was missed before and is still missed. The user may
  // have made the change to meet that objective.
  const { added, removed } = runbook.difference;
  const stillMissed = oldFaults.filter(
    ({ what, isFatal }) => isFatal && what.startsWith('objectives.') && added.length + removed.length > 0,
  );
  runbook.risks.push(
    ...onePerCondition([...faults, ...stillMissed]).map(({ why }) => message(afterChange, { why })),
  );
  addUnknownCoresRisk(runbook, end);
}

/**
 * Reports a newly added CPU limit as a risk. Today's CPU use was measured on an unknown number of cores, so it cannot
 * be converted to a share of the new limit.
 */
function addUnknownCoresRisk(runbook: Runbook, end: Description): void {
  const { today } = runbook.sides;
  for (const role of ['tidb', 'tikv'] as const) {
    const [oldCores, newCores] = [today.described, end].map(
      ({ demand }) => demand.subject.shapes[role].cpuCores,
    );
    const hasLimit = runbook.difference.kept.some(
      (one) => one.role === role && one.resources.cpuCores?.origin === 'file',
    );
    if (
      oldCores === undefined &&
      newCores !== undefined &&
      hasLimit &&
      today.plan?.observed[`${role}Cpu`] !== undefined
    )
      runbook.risks.push(message(unknownCores, { role: roleName(role), cores: newCores }));
  }
}

/**
 * Keeps only the first, and worst, fault of each condition. For the condition `nodes` (too few nodes), it keeps one
 * fault for each component.
 */
function onePerCondition(candidates: readonly UnmetCondition[]): UnmetCondition[] {
  const isSurvive = ({ what }: UnmetCondition) => what === 'objectives.survive';
  // The same problem can appear twice: as a fault after a loss, and as a fault of the objective `survive`. If both have
  // the status `unknown`, keep the objective's fault, which says what to add to the plan. If the loss has the status
  // `failed`, keep the fault of the loss.
  const isRepeated = (fault: UnmetCondition) =>
    fault.status === 'unknown'
      ? fault.level !== undefined && candidates.some((one) => isSurvive(one) && one.status === 'unknown')
      : isSurvive(fault) &&
        candidates.some(({ level, status }) => level !== undefined && status === 'failed');
  const faults = candidates.filter((fault) => !isRepeated(fault));
  const keyOf = ({ what, part }: UnmetCondition) => (what === 'nodes' ? part : what);
  return faults.filter((fault, index) => faults.findIndex((one) => keyOf(one) === keyOf(fault)) === index);
}
