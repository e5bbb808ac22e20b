/** What the play of a plan, and the cluster that it leaves, show to be unsafe. */

import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { knowsFill } from '../../model/description/fill';
import type { Work } from '../../model/sizing/demand';
import { roomUpTo } from '../../simulator/pd/any-room';
import { repairWords } from '../diagnosis/messages/repair';
import { type Obstacle, obstaclesOf } from '../diagnosis/repair-obstacles';
import type { Ending } from '../simulate/ending';
import { loadMessages, workLoadOf } from '../simulate/load';
import { operationResults } from '../simulate/operations';
import { countersOf } from '../size/count-nodes';
import type { RefusalKind, Runbook } from './runbook';

const stuck = tr('PD cannot finish this. {why}');
const moreSpace = tr(
  'Keep more stores, add some, or grow the disks first. The plan needs {stores} TiKV of this size, evenly over the zones.',
);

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
  headroom: {
    reason: tr('A TiKV disk would be {fill} full, and at most {limit} is allowed.'),
    instead: moreSpace,
  },
  load: {
    reason: tr('{why}'),
    instead: tr('Keep more nodes, or add larger ones first.'),
  },
} satisfies Record<string, RefusalKind>;

/** Regions that are asked whether their rules can be met. */
const askedMost = 200;

/** Refuses the first step that does not end or that costs Regions their quorum; then judges the disks and the load. */
export function judgeSimulation(book: Runbook, ending: Ending): void {
  const { stage, operations } = ending;
  const stepOf = (at: number) =>
    book.steps.find((step) => step.operations?.some((one) => one === operations[at]?.operation));
  const refuse = (kind: RefusalKind, at: number, args: Message['args']) => {
    const step = stepOf(at);
    book.refuse(kind, step === undefined ? 'TiKV' : message(step.kind.title, step.args), args, step?.at?.[0]);
  };
  const blocked = (at: number, obstacle: Obstacle | undefined, why = obstacle?.sentence ?? '') =>
    refuse(obstacle?.reason === 'low-space' ? refusals.space : refusals.stuck, at, {
      why,
      stores: storesNeeded(book),
    });
  const open = operations.findIndex(({ endsMs }) => endsMs === undefined);
  const outage = stage.periods.find(({ noQuorum }) => noQuorum > (stage.periods[0]?.noQuorum ?? 0));
  const lastRules = operations.findLastIndex(({ operation }) => operation.what === 'apply');
  const [unmet] =
    lastRules < 0 ? [] : obstaclesOf(ending.cluster, stage.world, stage.world.regions, askedMost);
  if (open >= 0)
    blocked(open, [...ending.stuck.values()][0]?.[0], operationResults(ending)[open]?.blockedBy ?? '');
  else if (unmet !== undefined) blocked(lastRules, unmet);
  else if (outage === undefined) judgeRoom(book, ending);
  else
    refuse(
      refusals.outage,
      operations.findLastIndex(({ startsMs = 0 }) => startsMs <= outage.tMs),
      { share: printShare(outage.noQuorum) },
    );
}

function fillLimit({ sides }: Runbook, { cluster }: Ending): number {
  return Math.min(
    cluster.view.config.schedule.lowSpaceRatio,
    1 - (sides.wanted.plan?.objectives.headroom?.value.mid ?? 0),
  );
}

/** What `size` would order for the wanted cluster. The demand is today's: the plan observed it on today's nodes. */
function storesNeeded({ sides: { today, wanted } }: Runbook): number {
  const [now, then] = [today.description.demand, wanted.description.demand];
  const limitOf = (work: Work) =>
    then.works.find(({ component, resource }) => component === work.component && resource === work.resource)
      ?.limit;
  const works = now.works.map((work) => ({ ...work, limit: limitOf(work) ?? work.limit }));
  const [tikv] = countersOf(wanted.description, { ...now, works });
  return Math.max(then.subject.stores + 1, tikv?.count({ month: 0, end: 'mid' }) ?? 0);
}

/** Only what the change makes worse is held against it. */
function judgeRoom(book: Runbook, ending: Ending): void {
  const { stage, cluster, last } = ending;
  const { world, before } = stage;
  const upTo = roomUpTo(
    cluster,
    before,
    before.map((_, place) => world.momentOf(place)),
  );
  if (upTo !== undefined) book.risks.push(message(repairWords.room, { fill: printShare(upTo) }));
  const sized = ending.script.start.stores.map(
    ({ store }, place) => (before[place]?.usedBytes ?? 0) / (store.capacityBytes || Number.POSITIVE_INFINITY),
  );
  const fill = ending.operations.at(-1)?.fill ?? 0;
  const limit = fillLimit(book, ending);
  if (knowsFill(ending) && fill > limit && fill > Math.max(...sized) + 0.01) {
    book.refuse(refusals.headroom, 'TiKV', {
      fill: printShare(fill),
      limit: printShare(limit),
      stores: storesNeeded(book),
    });
  }
  const rising = (periods: typeof stage.periods) =>
    workLoadOf(ending, periods).filter(
      (one) => one.resource !== 'disk-space' && one.peak > one.before + 0.001,
    );
  for (const why of loadMessages(rising([last]).filter(({ peak }) => peak > 1)))
    book.refuse(refusals.load, String(why.args.scope), { why });
  book.risks.push(...loadMessages(rising(stage.periods)));
}
