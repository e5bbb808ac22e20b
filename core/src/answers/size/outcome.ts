/**
 * Builds the verdict of the `size` command and its conditions. A `Check` is one condition. Its field `trouble` says why
 * the condition does not hold, and its field `rests` lists the assumptions that it rests on.
 */

import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import type { Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { type AnswerOutcome, headlineOf } from '../../model/results/outcome';
import { resourceNames } from '../../model/results/resource';
import type { SizeResult } from '../../model/results/size-result';
import {
  type Assumption,
  type Check,
  shownAssumption,
  type Trouble,
  trouble,
  verdictOf,
  withCheck,
} from '../../model/results/verdict';
import { roleOf, scopeName } from '../../model/sizing/components';
import { listsOnlyStores } from '../../model/sizing/subject';
import { locationAssumption, pdAssumptions, quorumAssumptions } from '../conditions/assumptions';
import { ifBySubnet } from '../conditions/likely';
import { limitChecks } from '../conditions/limits';
import { withUnknownLoad } from '../conditions/unknown-load';
import type { ObjectiveJudgement } from '../objectives/judgement';
import { goalNames, type NamedObjectiveJudgement } from '../objectives/objectives';
import { isLikelySurvival } from '../survive/outcome';
import { countersOf } from './count-nodes';
import { unlikelyEstimateOf } from './futures';
import { namesOf } from './holds/arithmetic';
import { memoryCheck } from './memory-check';
import { isEnough, type Order } from './order';
import { noCountTrouble } from './out-of-reach';
import { diskCheck } from './verdict/disks';
import { type OrderWording, shortageHeadlines } from './verdict/option-headline';
import { wholeSteps } from './verdict/order-headline';
import { guessesOf, orderTrouble } from './verdict/order-trouble';
import { stateChecks } from './verdict/out-of-service';
import { ownDisksQuestion } from './verdict/own-disks';
import { holdsTrouble, needsHeadlines } from './verdict/partial-headlines';

const messages = {
  but: tr('{headline}, but {why}'),
  databaseFits: tr('The database probably has enough nodes'),
  larger: tr('PD needs larger machines, with at least {cores} cores'),
  limited: {
    ...tr('More nodes do not help, because {scope} is limited by {resource}'),
    short: tr('{scope} is limited by {resource}'),
  },
  missed: {
    ...tr('The cluster misses {goal}, whatever its capacity'),
    short: tr('Misses {goal}'),
  },
  noServers: tr('Cannot tell whether the nodes are enough, because the files list no TiDB'),
  empty: [tr('It is assumed that the database starts empty.'), tr('If it has data, set `workload.data`.')],
  hardware: {
    ...tr('Cannot tell whether the nodes are enough, because disks or cores are unknown'),
    short: tr('Disks or cores are unknown'),
  },
  places: {
    ...tr('Cannot tell whether it is enough: the location of some nodes is unknown'),
    short: tr('Cannot tell: the location of some nodes is unknown'),
  },
  workload: {
    ...tr('A part of the workload is unknown, so the nodes may or may not be enough'),
    short: tr('Cannot tell: a part of the workload is unknown'),
  },
  measurement: tr('Cannot tell whether it is fast enough: measure the latency'),
  enough: tr('The nodes are enough for {months} months'),
  enoughToday: tr('The nodes are enough for today’s workload'),
  ifSpread: tr('{verdict}, if the nodes are spread out'),
  probably: tr('The nodes are probably enough for {months} months'),
  onlyIf: {
    ...tr('The nodes are enough only if the estimate of {name}’s {resource} holds'),
    short: tr('Enough only if the estimate holds'),
  },
  onlyStores: tr('{verdict}, but the file lists only stores'),
  unlisted: { ...tr('{verdict}'), short: tr('Lists only stores') },
  probablyToday: tr('The nodes are probably enough for today’s workload'),
};

/** Returns the verdict from the conditions of `sizeChecks`. Its headline is about the database before it is about monitoring. */
export function sizeOutcome(
  described: Description,
  checks: readonly Check[],
  needs: readonly Order[],
  horizon: number,
): Unrendered<AnswerOutcome> {
  const monitoring = checks.find(({ trouble }) => trouble?.isAboutMonitoring);
  const database = databaseOutcome(
    described,
    checks.filter((check) => check !== monitoring),
    needs,
    horizon,
  );
  if (monitoring === undefined) return database;
  const outcome = withCheck(database, monitoring);
  const why = monitoring.trouble?.headlines.at(-1);
  if (database.status !== 'ok' || why === undefined) return outcome;
  const headlines = [database.headline, message(messages.databaseFits)].map((headline) =>
    message(messages.but, { headline, why }),
  );
  return { ...outcome, headline: headlineOf(outcome.status, ...headlines).headline };
}

function databaseOutcome(
  described: Description,
  checks: readonly Check[],
  needs: readonly Order[],
  horizon: number,
): Unrendered<AnswerOutcome> {
  if (!listsOnlyStores(described.demand.subject)) return outcomeOf(described, checks, needs, horizon);
  // What is unknown about PD must not hide the verdict on the stores. It only keeps that verdict from being a ✓.
  const ofStores = checks.filter(
    ({ what, trouble }) =>
      what !== 'pd' && !(what.startsWith('objectives.') && trouble?.status === 'unknown'),
  );
  const outcome = withUnlikelyEstimate(
    outcomeOf(described, ofStores, needs, horizon),
    described,
    needs,
    horizon,
  );
  if (outcome.status !== 'ok') return outcome;
  const headline = message(messages.onlyStores, { verdict: outcome.headline });
  return withCheck(outcome, {
    what: 'query-load',
    trouble: trouble('unknown', headline, message(messages.unlisted, { verdict: outcome.headline })),
  });
}

function outcomeOf(
  described: Description,
  checks: readonly Check[],
  needs: readonly Order[],
  horizon: number,
): Unrendered<AnswerOutcome> {
  const months = monthsAhead(described, horizon);
  const isInDoubt =
    checks.every(({ trouble }) => trouble === undefined) && mayNeedMore(described, needs, horizon);
  const [enough, enoughToday] = isInDoubt
    ? [messages.probably, messages.probablyToday]
    : [messages.enough, messages.enoughToday];
  const enoughHeadline = months === undefined ? message(enoughToday) : message(enough, { months });
  const outcome = withUnknownLoad(verdictOf(checks, [enoughHeadline]), described);
  if (noCountTrouble(described, horizon) !== undefined) return { ...outcome, hasNoCount: true };
  // An unknown survival hides no order. The mark stays unknown, and the assumptions name what is not known.
  const order = needs.some(({ short }) => short)
    ? checks.find(({ what }) => what === 'nodes')?.trouble
    : undefined;
  if (outcome.status === 'unknown' && order !== undefined) {
    const { short: _, ...unknown } = outcome;
    return {
      ...unknown,
      ...headlineOf('unknown', ...order.headlines),
      ...(order.guess && { guess: order.guess }),
    };
  }
  const isLikely = ({ trouble }: Check) => trouble?.likelyHolds ?? trouble?.headlines.some(isLikelySurvival);
  if (outcome.status !== 'unknown' || !checks.some(isLikely)) return outcome;
  // Some conditions hold only if the nodes are where they probably are, so the mark stays unknown. Take the headline from
  // the other conditions. The objective `survive` is open for the same reason.
  const isOpenByPlaces = ({ what, trouble }: Check) =>
    what === 'objectives.survive' && trouble?.headlines[0]?.template === messages.places;
  const others = checks.filter((check) => !isLikely(check) && !isOpenByPlaces(check));
  const { status, headline, short = headline } = verdictOf(others, [enoughHeadline]);
  if (status === 'unknown') return { ...outcome, headline, short };
  const isBySubnet = !described.hasUnnamedZones && checks.some(({ trouble }) => trouble?.likelyHolds);
  const ifSo = isBySubnet
    ? ifBySubnet
    : (verdict: typeof headline) => message(messages.ifSpread, { verdict });
  return { ...outcome, ...headlineOf('unknown', ...[headline, short].map(ifSo)) };
}

/** Rewords a ✓ that holds in fewer than half of the futures. These are slow to judge, and change no mark. */
export function withUnlikelyEstimate(
  outcome: Unrendered<AnswerOutcome>,
  described: Description,
  needs: readonly Order[],
  horizon: number,
): Unrendered<AnswerOutcome> {
  const isInDoubt = outcome.status === 'ok' && mayNeedMore(described, needs, horizon);
  const unlikely = isInDoubt ? unlikelyEstimateOf(described, horizon) : undefined;
  if (unlikely === undefined) return outcome;
  return { ...outcome, ...headlineOf('ok', message(messages.onlyIf, namesOf(unlikely))), isUnlikely: true };
}

/** Returns true if the high end of an estimate needs more nodes than there are. */
function mayNeedMore(described: Description, needs: readonly Order[], month: number): boolean {
  return countersOf(described, described.demand).some(
    ({ component, search }) =>
      needs.some((need) => need.component === component && need.because !== null) &&
      !search.acceptsIn(described.demand, { month, end: 'high' })(search.today),
  );
}

/**
 * Returns the conditions of `size`. `objectives`
 * are judged on the existing nodes. `losses` come from `sizeLossChecks`.
 */
export function sizeChecks(
  described: Description,
  {
    needs,
    uses,
    horizon,
    today,
  }: Pick<SizeResult, 'uses'> & {
    readonly needs: readonly Order[];
    readonly horizon: number;
    readonly today?: string | undefined;
  },
  objectives: readonly NamedObjectiveJudgement[],
  losses: readonly Check[],
): Check[] {
  // A guess is a resource usage that rests on an assumption. Its field `missing` names the kind of information that is
  // lacking.
  const guesses = guessesOf(described);
  // An unknown disk is reported by the condition `disks` instead.
  const guess = guesses.find(({ resource, missing }) => resource !== 'disk-space' || missing !== 'hardware');
  const guessTrouble = () => {
    if (guess === undefined) return undefined;
    const known = guess.missing === 'hardware' ? needsHeadlines(described, horizon, needs, guesses) : [];
    return trouble('unknown', ...(known.length > 0 ? known : [message(messages[guess.missing ?? 'places'])]));
  };
  const { knowsData, knowsQueries, isAssumedEmpty } = described.demand.subject.workload;
  return [
    {
      what: 'nodes',
      trouble:
        nodesTrouble(described, needs, horizon, { steps: wholeSteps(needs), today }) ??
        (isEnough(needs) === undefined ? holdsTrouble(described) : undefined) ??
        (described.standings.servers === 'unknown'
          ? trouble('unknown', message(messages.noServers))
          : undefined),
      rests: [
        { sources: [...(knowsData ? [] : ['workload.data']), ...(knowsQueries ? [] : ['workload.qps'])] },
        ...(isAssumedEmpty
          ? [
              {
                sources: ['workload.data'],
                shown: shownAssumption('data:empty', messages.empty),
              },
            ]
          : []),
        { sources: needs.some(isUnsizedChangefeed) ? ['workload.cdc'] : [] },
        ...guesses.map(assumptionBehind),
      ],
    },
    {
      what: 'machines',
      // If nodes are missing, the headline about them already names the limit and any guess behind it.
      trouble:
        largerPdTrouble(needs) ??
        (needs.every(({ short }) => short === null) ? (limitTrouble(uses) ?? guessTrouble()) : undefined),
      rests: guess === undefined ? [] : guesses.map(assumptionBehind),
    },
    memoryCheck(
      described,
      horizon,
      needs.some(({ short, because }) => short !== null && because === 'memory'),
      today,
    ),
    diskCheck(
      described,
      horizon,
      needs.flatMap(({ component, short }) => (short === null ? [] : component)),
    ),
    ...stateChecks(needs, today),
    ...losses.filter(({ what }) => what !== 'links'),
    ...objectives.map((objective) => objectiveCheck(described, objective)),
    ...limitChecks(described, horizon, diskSpeedMonths(needs, horizon), today).map((check) =>
      withLinkAfterLoss(check, losses),
    ),
  ];
}

/** Lets the condition `links` also warn of a link that only a loss overloads. A loss may use up its reserve. */
function withLinkAfterLoss(check: Check, losses: readonly Check[]): Check {
  const afterLoss =
    check.what === 'links' && !check.trouble && losses.find(({ what }) => what === 'links')?.trouble;
  return afterLoss && afterLoss.status !== 'warning'
    ? { ...check, trouble: { ...afterLoss, status: 'warning' } }
    : check;
}

/** Returns the trouble if nodes are missing, or if no number of them is enough. An option then names what helps. */
export function nodesTrouble(
  described: Description,
  needs: readonly Order[],
  horizon: number,
  wording: OrderWording,
): Trouble | undefined {
  const plain = { ...wording, namesCause: false };
  const noCount = noCountTrouble(described, horizon);
  if (noCount !== undefined)
    return wording.option
      ? {
          ...noCount,
          headlines: shortageHeadlines(
            needs.filter(({ short }) => short),
            plain,
          ),
        }
      : noCount;
  const order = orderTrouble(described, needs, plain);
  const question = order && ownDisksQuestion(described, needs, horizon);
  return question ? { ...order, headlines: [question.headline], reason: undefined } : order;
}

function largerPdTrouble(needs: readonly Order[]): Trouble | undefined {
  const larger = needs.find((need) => need.larger !== null)?.larger;
  return larger ? trouble('failed', message(messages.larger, larger)) : undefined;
}

/** Returns the trouble for a resource that runs out even with more nodes. */
function limitTrouble(uses: SizeResult['uses']): Trouble | undefined {
  // A use has a `month` if it exceeds its limit within the horizon.
  const limitedUse = uses.find(({ month, resource }) => month !== null && resource !== 'memory');
  if (limitedUse === undefined) return undefined;
  const args = { scope: scopeName(limitedUse.scope), resource: message(resourceNames[limitedUse.resource]) };
  return trouble('warning', message(messages.limited, args));
}

/** Returns the key of the plan that would settle a guess. */
function assumptionBehind({ component, resource, missing }: Usage & ObjectiveJudgement): Assumption {
  const key = `hardware.${roleOf(component)}.${resource === 'cpu' ? 'cpu' : 'disk'}`;
  return { sources: [missing === 'hardware' ? key : 'workload.tables'] };
}

/** Returns true for TiCDC if its load is unknown, so that no resource decides its count (`because` is null). */
function isUnsizedChangefeed({ component, because }: Order): boolean {
  return component === 'ticdc' && because === null;
}

/**
 * Returns the number of months for which the disk speed is checked. The check is about today's stores, so it ends
 * when more stores must be added.
 */
export function diskSpeedMonths(needs: readonly Order[], horizon: number): number {
  const dueMonth = needs.find(({ component }) => component === 'tikv')?.short?.month;
  return dueMonth === undefined ? horizon : Math.max(0, dueMonth - 1);
}

/** Returns the months for which an answer holds. Undefined if the plan gives no growth, so later months are unknown. */
export function monthsAhead({ demand }: Description, horizon: number): number | undefined {
  return hasGrowth(demand) ? horizon : undefined;
}

/** Returns the condition for one objective of the plan. */
function objectiveCheck(described: Description, judgement: NamedObjectiveJudgement): Check {
  const { objective, status, missing = 'places', message: why, likelyHolds, unproved, caveat } = judgement;
  const what = `objectives.${objective}` as const;
  if (caveat) return { what, trouble: caveat };
  if (status === 'missed') {
    const goal = message(goalNames[objective]);
    return { what, trouble: unproved ?? trouble('failed', why, message(messages.missed, { goal })) };
  }
  if (objective === 'restore' && status === 'unknown') {
    const source = missing === 'hardware' ? 'hardware.tikv.disks' : 'workload.data';
    return { what, trouble: trouble('unknown', why), rests: [{ sources: [source] }] };
  }
  const rests =
    objective === 'p99' || objective === 'restore'
      ? []
      : [...quorumAssumptions(described), ...pdAssumptions(described)];
  if (status === 'met') return { what, rests };
  const planKeys = { hardware: 'hardware', workload: 'workload', measurement: 'observed' };
  const missingFact = missing === 'places' ? locationAssumption(described) : { sources: [planKeys[missing]] };
  const unknownTrouble =
    likelyHolds === undefined
      ? trouble('unknown', message(messages[missing]))
      : { ...trouble('unknown', why), likelyHolds };
  return { what, trouble: unknownTrouble, rests: [missingFact, ...rests] };
}
