/**
 * Gives the verdict of `survive` its reason, and the cure of a failure. They are remarks of the verdict, so they go
 * when something else, such as an error in the files, takes the headline.
 */

import { spareMembers } from '../../../base/facts/majority';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { overflowedZoneOf } from '../../../model/capacity/losses/overflowed-zone';
import { levelWord } from '../../../model/results/names';
import type { AnswerOutcome } from '../../../model/results/outcome';
import type { Remark, Topic } from '../../../model/results/statements/remark';
import { isWorse, withRemarks } from '../../../model/results/verdict';
import { breachesBeforeRepair, breachesOf, isOutage, worstBreachFirst } from '../../conditions/breaches';
import { busiestLinkWords } from '../../conditions/busy-link';
import { fullDisksTrouble } from '../../conditions/full-disks';
import { afterLoss, type Models } from '../../judge/after-loss';
import { levelsFrom } from '../../judge/asked-levels';
import { judgingLevels } from '../../judge/losses';
import { wantedLevelOf } from '../outcome';
import type { SafetyQuestion } from '../question';
import { keepsServing, type SafetyJudgement, stillServes } from '../safety';
import { type BrokenBy, lossReason } from './loss-reasons';

const messages = {
  survives: tr('Every Region keeps at least {left} of its {replicas} replicas, and PD keeps its majority.'),
  survivesByRules: tr('Every Region keeps a majority of its replicas, and PD keeps its majority too.'),
  already: tr('Even if nothing else fails, {why}.'),
  fullDisks: tr('A store stops writing when only its reserved space is free, even if no node has failed.'),
  because: tr('The reason is that {why}.'),
  noLevel: tr('The files do not say in which {level} each store is.'),
  bySubnet: tr('This answer guesses that machines in one subnet are in one {level}.'),
};

type Outcome = Unrendered<AnswerOutcome>;
type Said = Unrendered<Remark>;

/** The question of `--require` or `--down`, with its answer. */
interface Asked {
  readonly question: SafetyQuestion;
  readonly judgement: SafetyJudgement;
}

function reason(id: string, topic: Topic, text: Message | false | undefined): Said[] {
  return text ? [{ id, topic, part: 'reason', rank: 'main', text }] : [];
}

/** Returns the verdict on the losses with its reason. The losses are judged already, so this takes little time. */
export function* explaining(outcome: Outcome, models: Models, asked?: Asked): Generator<void, Outcome> {
  const [main] = models;
  const { described, replicas } = main;
  const { status, decidedBy } = outcome;
  if (status === 'ok') {
    const args = { replicas, left: replicas - spareMembers(replicas) };
    const text = message(models.length > 1 ? messages.survivesByRules : messages.survives, args);
    return withRemarks(outcome, reason('survives', 'quorums:kept', text));
  }
  const wanted = wantedLevelOf(described, asked?.question.level);
  const levels = yield* judgingLevels(models, levelsFrom(main.levels, wanted));
  // The finest level comes first, as for the headline.
  const broken = levels
    .toReversed()
    .flatMap(({ level, losses }) =>
      losses.flatMap((loss) => breachesOf(described, loss.after).map((breach) => ({ level, loss, breach }))),
    );
  const depthOf = ({ level, breach }: BrokenBy) =>
    breach.status === 'failed' ? main.levels.indexOf(level) : 0;
  const [decisive] = broken
    .filter(({ breach }) => breach.what === decidedBy && !isWorse(status, breach.status))
    .sort(
      (a, b) =>
        (a.breach.status === b.breach.status ? depthOf(b) - depthOf(a) : 0) ||
        worstBreachFirst(a.breach, b.breach),
    );
  if (decidedBy === 'load' && fullDisksTrouble(described)?.status === status)
    return withRemarks(
      outcome,
      reason('full-disks', 'disks', status === 'failed' && message(messages.fullDisks)),
    );
  if (decidedBy === 'repair' && overflowedZoneOf(described)) return outcome;
  const serving = reason(
    'serves',
    'service',
    asked && keepsServing(asked.judgement, asked.question) && message(stillServes),
  );
  if (decisive !== undefined)
    return withRemarks(outcome, [...lossRemarks(models, decisive, broken), ...linkCure(broken), ...serving]);
  const why = asked?.judgement.why;
  const level = wanted?.value ?? described.unknownLabels[0];
  const text = why
    ? message(messages.because, { why })
    : status === 'unknown' && level !== undefined && message(messages.noLevel, { level: levelWord(level) });
  return withRemarks(outcome, reason('not-judged', 'level', text));
}

/** Returns the step that gives a busy link enough bandwidth for each of the losses. */
function linkCure(broken: readonly BrokenBy[]): Said[] {
  const text = busiestLinkWords(broken.map(({ loss }) => loss.after))?.cure;
  return text ? [{ id: 'widen-link', topic: 'links:bandwidth', part: 'todo', rank: 'main', text }] : [];
}

/** Returns why the decisive loss does harm, what else it stops, and the cures. */
function lossRemarks(models: Models, decisive: BrokenBy, broken: readonly BrokenBy[]): Said[] {
  const [main] = models;
  const { loss, breach } = decisive;
  const present = breachesBeforeRepair(main.described, afterLoss(models, [])).find(
    ({ what, status }) => what === breach.what && status === 'failed',
  );
  if (present) return reason('harm-now', breach.what, message(messages.already, { why: present.why }));
  const others = broken.filter((one) => one.loss === loss && one !== decisive && isOutage(one.breach));
  const remarks = [decisive, ...others].flatMap((one): Said[] => {
    const { text, cure } = lossReason(main, one) ?? {};
    const { what: topic, status } = one.breach;
    if (text === undefined) return [];
    const harm: Said =
      one === decisive
        ? { id: 'harm', topic, part: 'reason', rank: 'main', text }
        : { id: 'further-harm', topic, part: 'also', rank: 'vital', status, text };
    return cure ? [harm, { id: 'cure', topic, part: 'todo', rank: 'main', text: cure }] : [harm];
  });
  const isBySubnet = breach.status === 'unknown' && loss.domains[0].likely !== undefined;
  return [
    ...remarks,
    ...reason(
      'by-subnet',
      'zones:subnets',
      isBySubnet && message(messages.bySubnet, { level: levelWord(decisive.level.level) }),
    ),
  ];
}
