/** Combines the advice for all kinds of trouble into one ordered list of next steps. */

import { message, render, tr, wordingKey } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import type { Unrendered } from '../../../base/messages/rendered';
import type { NextStep } from '../../../model/results/next-step';
import { type ClusterAccess, type Command, commandLines } from '../../actions/action';
import { withAnswers } from '../../actions/questions';
import { setupLines } from '../../actions/setup';
import { type Advice, type AdviceContext, type Adviser, asProcedure } from './advice';
import {
  adviseRestartingPdMembers,
  adviseRestartingStores,
  adviseRestartingTidb,
  adviseRestartingTiproxy,
  adviseRestoringPdMajority,
  adviseRestoringQuorums,
  confirmingPdAt,
  withOtherServersStarted,
} from './cases/bring-back';
import { adviseGrowingFullDisks } from './cases/full-and-down';
import { adviseReplacingPods } from './cases/lost-pods';
import { pdMembersStartedEmpty, survivingPdMember } from './cases/pd-rebuild';
import { adviseLongerDownTime, adviseStoppingOneByOne } from './cases/planned-work';
import { adviseAfterTotalLoss, adviseRecovery, isAllLost } from './cases/recovery';
import {
  adviseOnFullDisks,
  adviseOnPartialFailures,
  adviseOnPdSettings,
  adviseOnPendingFailover,
  adviseOnSlowStores,
} from './cases/remedies';
import { adviseOnStuckRemoval } from './cases/removing-stuck';
import { adviseReplacingNodes } from './cases/replacement';
import { adviseAddingStores } from './cases/room';
import { adviseOnScheduling, withPodsLookedUp } from './cases/scheduling';
import { adviseFallingBackToTikv } from './cases/tiflash-fallback';
import { adviseOnTiflashReplicas } from './cases/tiflash-replicas';
import type { ClusterTrouble, TroubleObstacle } from './trouble';
import { silentStores } from './trouble';
import { namedByDomain, withDomainRestartsMerged } from './whole-domains';

/** A recovery restarts Pods, and an ended failure has left its harm already. The scheduler then matters earlier. */
function schedulingAt(position: 'first' | 'before-recovery' | 'after-restarts'): Adviser {
  return (context) => {
    const { pods, pd, noQuorumShare } = context.trouble;
    const wanted = pods?.isOver
      ? 'first'
      : pd === 'lost' || noQuorumShare > 0
        ? 'before-recovery'
        : 'after-restarts';
    return position === wanted ? adviseOnScheduling(context) : [];
  };
}

/** The advisers, most urgent first. Restoring the service comes before restoring redundancy. */
const advisers: readonly Adviser[] = [
  adviseStoppingOneByOne,
  schedulingAt('first'),
  adviseLongerDownTime,
  adviseOnPartialFailures,
  adviseRestoringPdMajority,
  adviseGrowingFullDisks,
  adviseRestoringQuorums,
  adviseRestartingTidb,
  adviseRestartingTiproxy,
  adviseRestartingPdMembers,
  confirmingPdAt('before-recovery'),
  schedulingAt('before-recovery'),
  (context) => (context.trouble.isDivided ? [] : adviseRecovery(context)),
  // Changing a setting takes one command, so it comes before everything that needs a machine.
  adviseFallingBackToTikv,
  adviseOnPdSettings,
  adviseOnSlowStores,
  adviseRestartingStores,
  confirmingPdAt('after-restarts'),
  adviseOnFullDisks,
  schedulingAt('after-restarts'),
  adviseAddingStores,
  adviseOnPendingFailover,
  adviseOnTiflashReplicas,
  adviseOnStuckRemoval,
  adviseReplacingNodes,
  (context) => asProcedure('replacement', adviseReplacingPods(context)),
];

const restoreNetwork = tr('Restore the network to {nodes}. They still run, and rejoin by themselves.');
const oneStore = tr('store {names}');
const severalStores = tr('stores {names}');

/** The maximum number of nodes that a step names. The rest are counted. */
const maxNamedNodes = 3;

/** The reasons of the obstacles that are about disk space. */
const diskSpaceReasons: ReadonlySet<string> = new Set(['low-space', 'low-space-ratio', 'disk-full']);

function advisersFor(trouble: ClusterTrouble): readonly Adviser[] {
  const { fullStores = [], noQuorumShare, pd } = trouble;
  // Stores that only ran out of space have all their data, so a recovery would lose writes for nothing.
  const onlyLacksSpace =
    fullStores.length > 0 && silentStores(trouble).every(({ address }) => fullStores.includes(address));
  if (onlyLacksSpace && noQuorumShare > 0 && pd === 'quorum')
    return [adviseGrowingFullDisks, adviseRestoringQuorums];
  return isAllLost(trouble) ? [adviseGrowingFullDisks, adviseAfterTotalLoss] : advisers;
}

/** Returns the steps to take now, in order. The list is empty if nothing is wrong. */
export function adviceFor(trouble: ClusterTrouble): readonly Advice[] {
  const nameOf = (id: string) => (trouble.podVariables?.has(id) ? `$${trouble.podVariables.get(id)}` : id);
  const listed = (ids: readonly string[]) => abbreviatedList(ids.map(nameOf), maxNamedNodes);
  const context: AdviceContext = {
    trouble: { ...trouble, obstacles: mergedObstacles(trouble) },
    listNames: (ids) => namedByDomain(trouble, ids) ?? listed(ids),
    listStores: (ids) =>
      namedByDomain(trouble, ids) ??
      message(ids.length === 1 ? oneStore : severalStores, { names: listed(ids) }),
  };
  const advice = advisersFor(trouble).flatMap((adviser) => adviser(context));
  return withDomainRestartsMerged(
    withOtherServersStarted(withNetworkRestored(withPodsLookedUp(advice, trouble), trouble), context),
    trouble,
  );
}

/**
 * Replaces the steps that start nodes which still run, and are only cut off, by one that restores the network. If no
 * other node is missing, none needs to be replaced either.
 */
function withNetworkRestored(advice: readonly Advice[], trouble: ClusterTrouble): readonly Advice[] {
  const cutOff = trouble.obstacles.flatMap(({ reason, stores }) => (reason === 'cut-off' ? stores : []));
  const needless = advice.filter(
    ({ bringsBack = [] }) => bringsBack.length > 0 && bringsBack.every((id) => cutOff.includes(id)),
  );
  const nodes = [...new Set(needless.flatMap(({ bringsBack = [] }) => bringsBack))];
  const title = message(restoreNetwork, { nodes: abbreviatedList(nodes, maxNamedNodes) });
  const restore = { title, commands: [], nodes };
  const missing = [
    ...advice.flatMap(({ bringsBack = [] }) => bringsBack),
    ...silentStores(trouble).map(({ address }) => address),
  ];
  const isOnlyCut = needless.length > 0 && missing.every((id) => cutOff.includes(id));
  return advice
    .flatMap((step): Advice | [] => (step === needless[0] ? restore : needless.includes(step) ? [] : step))
    .filter(({ procedure }) => !isOnlyCut || procedure !== 'replacement');
}

/** Returns the advice as text and commands. */
export function nextSteps(trouble: ClusterTrouble): readonly Unrendered<NextStep>[] {
  // If no PD member survives, commands are sent to the first member of the new PD.
  const [pdAddress = ''] =
    trouble.pd === 'lost' && survivingPdMember(trouble) === undefined
      ? pdMembersStartedEmpty(trouble)
      : [trouble.pdAddress];
  return withoutRepeatedSetup(
    adviceFor(trouble).map(
      ({ title, commands, unless, isFallback, procedure, bringsBack, nodes = bringsBack }) => ({
        title,
        ...commandsWithSetup(commands, { ...trouble, pdAddress }),
        ...(unless === undefined ? {} : { unless }),
        ...(nodes?.length ? { nodes } : {}),
        ...(isFallback && { isFallback }),
        ...(procedure && { procedure }),
        // A warning says what keeps the cluster safe meanwhile, or which setting to undo.
        ...(unless && !isFallback && !procedure && { isVital: true }),
      }),
    ),
  );
}

/** Returns a step's commands as text, and the `setup` lines that define their shell variables and functions. */
export function commandsWithSetup(
  actions: readonly Command[],
  access: ClusterAccess,
): Pick<Unrendered<NextStep>, 'commands' | 'setup'> {
  const commands = commandLines(actions, access);
  return { commands: withAnswers(commands), setup: setupLines({ commands, access }) };
}

/**
 * Keeps each setup line only in the first step that needs it. The lines are not moved to the top, because the user
 * may never take a later step.
 */
export function withoutRepeatedSetup(steps: readonly Unrendered<NextStep>[]): Unrendered<NextStep>[] {
  const printedLines = new Set<string>();
  return steps.map(({ setup: needed = [], ...step }) => {
    const setup = needed.filter((line) => !printedLines.has(render(line, 'en')));
    for (const line of setup) printedLines.add(render(line, 'en'));
    return setup.length === 0 ? step : { ...step, setup };
  });
}

/** Returns true if two steps end with the same command. A step without one is known by the template of its title. */
export function isSameStep(one: Unrendered<NextStep>, other: Unrendered<NextStep>): boolean {
  const keyOf = ({ title, commands }: Unrendered<NextStep>) => wordingKey(commands.at(-1) ?? title);
  return keyOf(one) === keyOf(other);
}

/** Merges the obstacles that differ only in their stores, so that each remedy is advised once. */
function mergedObstacles(trouble: ClusterTrouble): readonly TroubleObstacle[] {
  // The disk space of a store that does not answer is irrelevant, because the store cannot take copies anyway.
  const silent = new Set(silentStores(trouble).map(({ address }) => address));
  const relevantObstacles = trouble.obstacles.filter(
    ({ reason, stores }) => !diskSpaceReasons.has(reason) || stores.some((store) => !silent.has(store)),
  );
  const mergedByKey = new Map<string, TroubleObstacle>();
  for (const obstacle of relevantObstacles) {
    const { reason, level, rule, setting, tiflash } = obstacle;
    const key = JSON.stringify([reason, level, rule, setting, tiflash !== undefined]);
    const stores = new Set([...(mergedByKey.get(key)?.stores ?? []), ...obstacle.stores]);
    mergedByKey.set(key, { ...obstacle, stores: [...stores] });
  }
  return [...mergedByKey.values()];
}
