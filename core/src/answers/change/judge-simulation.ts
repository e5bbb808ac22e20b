/** Judges the simulation of a change: finds the steps that never end, and the risks while the steps run. */

import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { highestSafeFill } from '../../simulator/pd/assumed-fill';
import { breachesOf } from '../conditions/breaches';
import { repairWords } from '../diagnosis/messages/repair';
import { type Obstacle, obstaclesOf } from '../diagnosis/repair-obstacles';
import { duringOperations } from '../simulate/after-simulation';
import type { Ending } from '../simulate/ending';
import { operationResults } from '../simulate/operations';
import { moreSpace, storesNeeded } from './end';
import type { RefusalKind, Runbook } from './runbook';

const stuck = tr('PD cannot finish this. {why}');

const refusals = {
  space: { reason: stuck, instead: moreSpace },
  stuck: {
    reason: stuck,
    instead: tr(
      'Keep these nodes, or first add stores where the copies may go, or change the rule or setting that is in the way.',
    ),
  },
  outage: {
    reason: tr(
      '{share} of the Regions would be unavailable while a store restarts: they have too few copies to spare one.',
    ),
    instead: tr('Go to three replicas on three stores first, or do it by hand in a maintenance window.'),
  },
} satisfies Record<string, RefusalKind>;

const meanwhile = tr('While a node restarts in step {n}, {why}.');

/** The maximum number of Regions that are checked for rules that cannot be met. */
const askedMost = 200;

/** Refuses the first step that never ends or that makes Regions lose their quorum. */
export function judgeSimulation(book: Runbook, ending: Ending): void {
  const { stage, operations } = ending;
  const stepOf = (at: number) =>
    book.steps.find((step) => step.operations?.some((one) => one === operations[at]?.operation));
  const refuse = (kind: RefusalKind, at: number, args: Message['args']) => {
    const step = stepOf(at);
    book.refuse(kind, step === undefined ? 'TiKV' : message(step.kind.title, step.args), args, step?.at?.[0]);
  };
  const blocked = (at: number, obstacle: Obstacle | undefined, why = obstacle?.sentence ?? '') =>
    obstacle?.reason === 'low-space'
      ? refuse(refusals.space, at, { why, stores: storesNeeded(book) })
      : refuse(refusals.stuck, at, { why });
  const open = operations.findIndex(({ endsMs }) => endsMs === undefined);
  const outage = stage.periods.find(({ noQuorum }) => noQuorum > (stage.periods[0]?.noQuorum ?? 0));
  const lastRules = operations.findLastIndex(({ operation }) => operation.what === 'apply');
  const [unmet] =
    lastRules < 0 ? [] : obstaclesOf(ending.cluster, stage.world, stage.world.regions, askedMost);
  if (open >= 0)
    blocked(open, [...ending.stuck.values()][0]?.[0], operationResults(ending)[open]?.blockedBy ?? '');
  else if (unmet !== undefined) blocked(lastRules, unmet);
  else if (outage === undefined) nameRisks(book, ending);
  else
    refuse(
      refusals.outage,
      operations.findLastIndex(({ startsMs = 0 }) => startsMs <= outage.tMs),
      { share: printShare(outage.noQuorum) },
    );
}

/** Adds risks, judging each restart as a short loss. The step's effect already says whether PD or TiDB stops. */
function nameRisks(book: Runbook, ending: Ending): void {
  const { world, before } = ending.stage;
  const moments = before.map((_, place) => world.momentOf(place));
  const upTo = highestSafeFill(ending.cluster, before, moments);
  if (upTo !== undefined) book.risks.push(message(repairWords.room, { fill: printShare(upTo) }));
  for (const [at, step] of book.steps.entries()) {
    const restarts = ending.operations.filter(
      ({ operation }) => operation.what === 'restart' && step.operations?.includes(operation),
    );
    const after = duringOperations(ending, restarts);
    for (const { cause, why } of after === undefined ? [] : breachesOf(ending.cluster, after))
      if (cause !== 'unknown-cores') book.risks.push(message(meanwhile, { n: at + 1, why }));
  }
}
