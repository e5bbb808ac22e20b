/**
 * Builds the verdict of the `survive` command by judging the loss of each failure domain on its own. `size` and `check`
 * report the same losses.
 * A `Check` is a condition. If it does not hold, it has a `trouble`. Among troubles with the same mark, the one with
 * the highest `weight` provides the headline.
 */

import { spareMembers } from '../../base/facts/majority';
import { roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { type SurviveLevel, surviveLevel } from '../../input/cluster/survive-objective';
import { overflowedZoneOf } from '../../model/capacity/losses/overflowed-zone';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { FailureLevel } from '../../model/description/failures/levels';
import { nodesByRole } from '../../model/description/failures/nodes-by-role';
import { domainOf } from '../../model/description/nodes';
import { arePodsApart } from '../../model/description/pods-apart';
import { levelName, levelWord } from '../../model/results/names';
import type { AnswerOutcome } from '../../model/results/outcome';
import type { Safety } from '../../model/results/safety';
import { type Check, type Trouble, trouble, verdictOf } from '../../model/results/verdict';
import { locationAssumption } from '../conditions/assumptions';
import { type AfterLoss, type Breach, breachesOf, provisoOf, worstBreachFirst } from '../conditions/breaches';
import { lossChecks } from '../conditions/loss-checks';
import type { Models } from '../judge/after-loss';
import { levelIndex, levelsFrom } from '../judge/asked-levels';
import { judgingLevels, judgingRepairs, type Loss, type LossLevel, survivalWanted } from '../judge/losses';
import { harmHeadlines } from './harm-headlines';
import { findingLargestLevel, repairHeadlines } from './largest-level';

const messages = {
  survives: { ...tr('Survives the loss of any one {level}'), short: tr('Survives a {level}') },
  aDomain: tr('Survives the loss of a {level}'),
  isDown: tr('1 {role} is down'),
  areDown: tr('{count} {role} are down'),
  oneMoreLevel: tr('{down}. Losing one more {level} would {harm}'),
  oneMore: { ...tr('{down}. One more would {harm}'), short: tr('{down}, none to spare') },
  takeOffline: tr('take {share} of the data offline'),
  stop: tr('stop the cluster'),
  unsafe: { ...tr('Does not survive the loss of one {level}'), short: tr('Cannot lose one {level}') },
  unknown: {
    ...tr('Cannot tell whether it survives the loss of one {level}'),
    short: tr('{level} loss: cannot tell'),
  },
  noAnswer: tr('Cannot tell what it survives'),
  likely: {
    ...tr('Survives the loss of a {level}, if {condition}'),
    short: tr('{level} loss: likely survives'),
  },
  both: tr('{pd} and {tidb}'),
  threePd: tr('the 3 PD are in 3 {level}s'),
  manyPd: tr('no {level} has more than {most} of the PD'),
  fewPd: tr('PD is in none of the stores’ {level}s'),
  noPd: {
    ...tr('The stores survive the loss of a {level}, but the files list no PD'),
    short: tr('{level} loss: stores survive'),
  },
  spread: tr('{role} is in 2 {level}s'),
};

/** Returns the verdict on a cluster whose failures cannot be computed. */
export function unknownOutcome(): Unrendered<AnswerOutcome> {
  return verdictOf([{ what: 'quorums', trouble: trouble('unknown', message(messages.noAnswer)) }], []);
}

/**
 * Judges the losses on the required level and on all finer levels. `safety` is the result for `--require`, which sets
 * that level. Without the flag, `asked` or else `objectives.survive` sets it. The default is the coarsest level.
 */
export function* surviveOutcome(
  models: Models | undefined,
  safety: Unrendered<Safety> | undefined,
  asked = safety?.level,
): Generator<void, Unrendered<AnswerOutcome>> {
  if (models === undefined) return unknownOutcome();
  const [{ described, levels: allLevels }] = models;
  const wanted = wantedLevelOf(described, asked);
  const levels = yield* judgingLevels(models, levelsFrom(allLevels, wanted));
  yield* judgingRepairs(levels);
  const [coarsest] = levels;
  if (coarsest === undefined) return unknownOutcome();
  // `--require` asks about one level, so its headline names no larger one.
  const repairWords = safety ? undefined : yield* wordingRepair(models, levels);
  // The losses of a level are judged if listed Nodes locate every store, even if PD's labels are unknown.
  const isUnjudged = (label: string) =>
    nodesByRole(described.nodes).stores.some((store) => domainOf(store, label) === undefined);
  const unknownLabel = wanted === undefined ? described.unknownLabels.find(isUnjudged) : undefined;
  const hasLevelAboveMachines = levels.some(
    ({ level: failureLevel }) => !failureLevel.isMachine && failureLevel.level !== 'store',
  );
  const checks = levelChecks(described, levels).map((check): Check => {
    const { what, trouble: lossTrouble, rests = [] } = check;
    // With `survive: none` the plan accepts the damage of a loss, so a failure becomes a warning. A trouble of
    // infinite weight exists even without a loss, and stays a failure.
    if (wanted?.unit === 'nothing' && lossTrouble?.status === 'failed' && Number.isFinite(lossTrouble.weight))
      return { ...check, trouble: { ...lossTrouble, status: 'warning' } };
    if (what === 'repair' && lossTrouble?.status === 'warning' && repairWords)
      return { ...check, trouble: { ...lossTrouble, headlines: repairWords } };
    if (what !== 'quorums') return check;
    return {
      what,
      trouble:
        unknownLabel === undefined || lossTrouble?.status === 'failed'
          ? lossTrouble
          : cannotTell(unknownLabel),
      // The assumptions that the condition rests on.
      rests: hasLevelAboveMachines ? rests : [...rests, locationAssumption(described)],
    };
  });
  const requiredLevelChecks = objectiveChecks(described, allLevels, wanted, safety);
  const allChecks = [...checks, ...requiredLevelChecks];
  const isOk = safety === undefined && allChecks.every((check) => check.trouble === undefined);
  const largest = isOk ? yield* findingLargestLevel(models, levels, 'nothing') : undefined;
  const level = safety ? levelWord(safety.level) : lossName(described, largest ?? coarsest.level);
  return verdictOf(allChecks, [message(messages.survives, { level })]);
}

/** Returns the level that is `asked` about, or else that of the plan's objective. */
export function wantedLevelOf({ demand }: Description, asked: string | undefined): SurviveLevel | undefined {
  return asked === undefined ? demand.subject.plan?.objectives.survive : surviveLevel(asked);
}

/** Returns the headlines for the worst repair, if the cluster survives a larger loss than the one that it cannot repair. */
function* wordingRepair(
  models: Models,
  levels: readonly LossLevel[],
): Generator<void, Message[] | undefined> {
  const [{ described, levels: allLevels }] = models;
  const [worst] = levels
    .flatMap(({ level, losses }) =>
      losses.flatMap(({ after }) => {
        const { repair } = after;
        const breach = repair && breachesOf(described, after).find(({ what }) => what === 'repair');
        return repair && breach ? { level, repair, breach } : [];
      }),
    )
    .sort((a, b) => worstBreachFirst(a.breach, b.breach));
  if (worst === undefined || overflowedZoneOf(described)) return undefined;
  const largest = yield* findingLargestLevel(models, levels, 'warnings');
  if (largest === undefined || allLevels.indexOf(largest) >= allLevels.indexOf(worst.level)) return undefined;
  const names = { largest: lossName(described, largest), level: lossName(described, worst.level) };
  return repairHeadlines(worst.repair, { ...names, why: worst.breach.why });
}

/**
 * Returns the conditions for the losses of these levels. The finest level that fails gives the headline, because its
 * losses are the most likely.
 */
export function levelChecks(described: Description, levels: readonly LossLevel[]): Check[] {
  return lossChecks(
    described,
    levels.flatMap((lossLevel, depth) => {
      const { level: failureLevel, losses } = lossLevel;
      const level = lossName(described, failureLevel);
      const survivesHeadlines = [message(messages.survives, { level }), message(messages.aDomain, { level })];
      return losses.map(({ after }) => ({
        after,
        survives: survivesHeadlines,
        level,
        weight: depth + 1,
        breaks: (breach: Breach) =>
          breach.status === 'unknown'
            ? doubtHeadlines(described, breach, losses, after, level)
            : (alreadyDownHeadlines(described, breach, level) ??
              harmHeadlines(described, breach, after, lossLevel, level)),
      }));
    }),
  );
}

/** Returns the word for one domain of a level. */
export function lossName(described: Description, { level, ofPods }: FailureLevel): string {
  if (!ofPods) return levelName(level);
  return survivalWanted(described).unit === 'machine' && arePodsApart(described) ? 'Node' : 'Pod';
}

/** Returns headlines such as “1 PD is down. One more would stop the cluster”, or undefined if they do not apply. */
function alreadyDownHeadlines(
  described: Description,
  { cause, amount }: Breach,
  level: string,
): Message[] | undefined {
  const role = cause === 'offline' ? 'tikv' : cause === 'no-majority' ? 'pd' : undefined;
  const count = [...absentNodes(described).silent].filter((node) => node.role === role).length;
  if (role === undefined || count === 0) return undefined;
  const down = message(count === 1 ? messages.isDown : messages.areDown, { count, role: roleName(role) });
  const harmText = message(amount < 1 ? messages.takeOffline : messages.stop, { share: printShare(amount) });
  return [messages.oneMoreLevel, messages.oneMore].map((template) =>
    message(template, { down, level, harm: harmText }),
  );
}

/** Returns the headlines for an uncertain breach. They say what the survival depends on. */
function doubtHeadlines(
  { nodes }: Description,
  breach: Breach,
  losses: readonly Loss[],
  after: AfterLoss,
  level: string,
): Message[] {
  const byRole = nodesByRole(nodes);
  const survivesIf = (condition: Message) => message(messages.likely, { level, condition });
  const spreadCondition = (role: 'tidb' | 'tiproxy') =>
    message(messages.spread, { level, role: roleName(role) });
  const { cause } = breach;
  const proviso = provisoOf(breach, after);
  if (proviso !== undefined) return [survivesIf(proviso)];
  if (cause === 'no-tidb' && byRole.tidb.length > 1) return [survivesIf(spreadCondition('tidb'))];
  if (cause === 'no-tiproxy' && byRole.tiproxy.length > 1) return [survivesIf(spreadCondition('tiproxy'))];
  if (cause !== 'no-majority') return [message(messages.unknown, { level })];
  const pdCount = byRole.pd.length;
  if (pdCount === 0) return [message(messages.noPd, { level })];
  const pdCondition = message(
    pdCount < 3 ? messages.fewPd : pdCount === 3 ? messages.threePd : messages.manyPd,
    {
      level,
      most: spareMembers(pdCount),
    },
  );
  const mayLoseAllTidb = losses.some((loss) => loss.after.service.tidb === 0);
  return mayLoseAllTidb
    ? [
        survivesIf(message(messages.both, { pd: pdCondition, tidb: spreadCondition('tidb') })),
        survivesIf(pdCondition),
      ]
    : [survivesIf(pdCondition)];
}

/** Returns true for a headline which says that the cluster survives if its nodes are where they should be. */
export function isLikelySurvival({ template }: Message): boolean {
  return template === messages.likely;
}

function cannotTell(level: string): Trouble {
  return trouble('unknown', message(messages.unknown, { level: levelName(level) }));
}

/**
 * Returns the condition for the level that `--require` or the plan asks for. It only says whether that level is
 * survived or unknown, because the other conditions give the reasons.
 */
function objectiveChecks(
  described: Description,
  levels: readonly FailureLevel[],
  wanted: SurviveLevel | undefined,
  safety: Unrendered<Safety> | undefined,
): Check[] {
  if (wanted === undefined || wanted.unit === 'nothing') return [];
  const level = levelWord(wanted.value);
  const failureLevel = levels[levelIndex(levels, wanted)];
  const hasLevel =
    failureLevel !== undefined &&
    !(wanted.unit === 'machine' && failureLevel.ofPods && !arePodsApart(described));
  const isUnknown = safety === undefined ? !hasLevel : safety.answer === 'unknown';
  const unknownTrouble = isUnknown ? { ...cannotTell(level), weight: hasLevel ? -1 : 1 } : undefined;
  const unsafeTrouble = safety?.answer === 'unsafe' && trouble('failed', message(messages.unsafe, { level }));
  const what = safety === undefined ? 'level' : 'require';
  return [
    {
      what,
      trouble: unsafeTrouble || unknownTrouble,
      rests: isUnknown ? [locationAssumption(described)] : [],
    },
  ];
}
