/** Judges the simulation of a change: finds the steps that never end, and the risks while the steps run. */

import { once } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { isTiKV } from '../../input/cluster/cluster';
import { highestSafeFill } from '../../simulator/pd/assumed-fill';
import { breachesOf } from '../conditions/breaches';
import { withGuessNamed } from '../conditions/guesses';
import { repairWords } from '../diagnosis/messages/repair';
import type { MissingCopyObstacle } from '../diagnosis/repair-obstacles';
import { duringOperations } from '../simulate/after-simulation';
import type { Ending } from '../simulate/ending';
import { operationResults } from '../simulate/operations';
import { moreSpaceAdvice, storesNeeded } from './end';
import { memberRisks } from './midway/members';
import { levelsOfChange } from './midway/places';
import { voterRisks } from './midway/voters';
import { lackOfRoom } from './replacement/room';
import type { RefusalKind, Runbook } from './runbook';

const cannotFinish = tr('PD cannot finish this. {why}');

const refusals = {
  space: { reason: cannotFinish, instead: moreSpaceAdvice },
  tooSmall: { reason: tr('The disks have too little space. {why}'), instead: moreSpaceAdvice },
  stuck: {
    reason: cannotFinish,
    instead: tr(
      'Keep these nodes, or first add stores where the replicas may go, or change the rule or setting that is in the way.',
    ),
  },
  outage: {
    reason: tr(
      '{share} of the Regions would be unavailable while a store restarts: they have too few replicas to spare one.',
    ),
    instead: tr('Go to three replicas on three stores first, or do it by hand in a maintenance window.'),
  },
} satisfies Record<string, RefusalKind>;

const duringRestart = tr('While a node restarts in step {n}, {why}.');

/**
 * Refuses the first step that never ends or that makes Regions lose their quorum. If there is no such step, adds the
 * risks.
 */
export function judgeSimulation(runbook: Runbook, ending: Ending): void {
  const { stage, operations } = ending;
  const stepOf = (operationIndex: number) =>
    runbook.steps.find((step) =>
      step.operations?.some((operation) => operation === operations[operationIndex]?.operation),
    );
  const refuseStep = (kind: RefusalKind, operationIndex: number, args: Message['args']) => {
    const step = stepOf(operationIndex);
    runbook.refuse(
      kind,
      step === undefined ? 'TiKV' : message(step.kind.title, step.args),
      args,
      step?.at?.[0],
    );
  };
  const refuseAsBlocked = (
    operationIndex: number,
    obstacle: MissingCopyObstacle | undefined,
    why = obstacle?.sentence ?? '',
  ) =>
    obstacle?.reason === 'low-space'
      ? refuseStep(refusals.space, operationIndex, { why, stores: storesNeeded(runbook) })
      : refuseStep(refusals.stuck, operationIndex, { why });
  const unfinishedIndex = operations.findIndex(({ endsMs }) => endsMs === undefined);
  // `noQuorum` is the fraction of Regions without a quorum. Only a rise above its value at the start counts.
  const outagePeriod = stage.periods.find(({ noQuorum }) => noQuorum > (stage.periods[0]?.noQuorum ?? 0));
  // An `apply` operation puts new placement rules in force. If there is such an operation, check whether PD can meet
  // the rules at the end, and blame the last `apply` if it cannot.
  const lastApplyIndex = operations.findLastIndex(({ operation }) => operation.what === 'apply');
  const [unmetRule] = lastApplyIndex < 0 ? [] : ending.unmetRules();
  const tooSmall = lackOfRoom(runbook, ending);
  if (tooSmall !== undefined)
    runbook.refuse(
      refusals.tooSmall,
      'TiKV',
      { why: tooSmall, stores: storesNeeded(runbook) },
      runbook.difference.added.find(isTiKV)?.head,
    );
  else if (unfinishedIndex >= 0)
    refuseAsBlocked(
      unfinishedIndex,
      [...ending.obstaclesByOperation.values()][0]?.[0],
      operationResults(ending)[unfinishedIndex]?.blockedBy ?? '',
    );
  else if (unmetRule !== undefined) refuseAsBlocked(lastApplyIndex, unmetRule);
  else if (outagePeriod === undefined) addRisks(runbook, ending);
  else
    refuseStep(
      refusals.outage,
      operations.findLastIndex(({ startsMs = 0 }) => startsMs <= outagePeriod.tMs),
      { share: printShare(outagePeriod.noQuorum) },
    );
}

/**
 * Adds three kinds of risk: a loss that stops the service only midway, disks that fill up, and the effects of restarts.
 * A restart is judged like a brief loss of the node. An outage of PD or TiDB is left out, because the step's own result reports it.
 */
function addRisks(runbook: Runbook, ending: Ending): void {
  const levels = once(() => levelsOfChange(runbook));
  runbook.risks.push(...voterRisks(runbook, ending, levels), ...memberRisks(runbook, levels));
  const { world, before: storesAtStart } = ending.stage;
  const storesAtEnd = storesAtStart.map((_, storeIndex) => world.figuresOf(storeIndex));
  const maxSafeFill = highestSafeFill(ending.described, storesAtStart, storesAtEnd);
  if (maxSafeFill !== undefined)
    runbook.risks.push(message(repairWords.room, { fill: printShare(maxSafeFill) }));
  for (const [index, step] of runbook.steps.entries()) {
    const restarts = ending.operations.filter(
      ({ operation }) => operation.what === 'restart' && step.operations?.includes(operation),
    );
    const effect = duringOperations(ending, restarts);
    for (const { cause, why, guess } of effect === undefined ? [] : breachesOf(ending.described, effect))
      if (cause !== 'unknown-cores')
        runbook.risks.push(
          withGuessNamed(ending.described, guess, message(duringRestart, { n: index + 1, why })),
        );
  }
}
