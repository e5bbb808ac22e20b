/** Lists everything that `compare` says in words. The reason and the notes on the edits are remarks of its result. */

import { shellWord } from '../../../answers/actions/shell';
import { correctionId } from '../../../answers/conditions/ignored';
import { formatIn, type Language, message, type Template, tr } from '../../../base/messages/message';
import { asClause, listOf, paragraph } from '../../../base/messages/punctuation';
import type { ComparedOption, CompareResult } from '../../../model/results/proposal/compare-result';
import {
  changeName,
  hasEqualTrouble,
  hasLikeTrouble,
  survivalClause,
  todaysVerdict,
  troubleKindOf,
  verdictWith,
} from '../../../model/results/proposal/option-trouble';
import { type Rank, remarksOf } from '../../../model/results/statements/remark';
import { isWorse } from '../../../model/results/verdict';
import { asSentence } from '../../screen';
import type { Statement } from '../../summary';
import { commandForSameCluster, guessText, statementsOf, stepStatements } from '../parts';
import { diskReason, roomReason } from './room';
import { endedCause } from './survival';
import { compareWaits, leaderReason, lossWait, queueReason, throughputReason } from './waits';

const messages = {
  writeFiles: tr('To get the proposal’s files, run this command again with --output DIR.'),
  writeAnyway: tr(
    'If you still want this change, run this command again with --output DIR to get the proposal’s files.',
  ),
  seeSteps: tr('See the steps of the change:'),
  seeRisks: tr('See the steps of the change, and what to watch out for:'),
  seeRefusal: tr('See why the change is not safe, and what to do instead:'),
  holdBack: tr('Do not make this change as it is.'),
  today: tr('Today, {sentence}'),
  settleDoubt: tr('See which facts the files lack, and how to add them:'),
  changeRisk: tr('The change plan has a risk. {risk}'),
  changeDoubt: tr('The change plan may not be safe. {risk}'),
  todaysCluster: tr('today’s cluster'),
  unread: tr('Option {name} cannot be read. {problem}'),
  data: tr('The cluster is assumed to hold {data} today.'),
};

/** The command that has more on each kind of problem. */
const followUps = {
  capacity: ['size', tr('See what the cluster needs, and when:')],
  survival: ['survive', tr('See what each failure does, and what helps:')],
  files: ['check', tr('See what to correct in the files:')],
} as const;

export interface CompareSummaryOptions {
  /** The flags that the suggested commands repeat. */
  readonly flags?: readonly string[];
  /** The flags that gave the workload, such as `--data 2TB`. */
  readonly workload?: readonly string[];
  /** The path to which the topology of the last option was written. */
  readonly written?: string | undefined;
}

export function compareStatements(
  result: CompareResult,
  language: Language,
  summaryOptions: CompareSummaryOptions,
): Statement[] {
  const { options, expected, data } = result;
  const last = options.at(-1);
  const remarks = remarksOf(result);
  const guess = options.findLast(({ outcome }) => outcome.guess)?.outcome.guess;
  const [measure, roundTrip] = compareWaits(result, language);
  const hasDates = new Set(options.map(({ untilMonth }) => untilMonth)).size > 1;
  const isFailed = result.outcome.status === 'failed';
  const ended = endedCause(result);
  const isFileStep = ({ id }: Statement) => id === 'note-file-step';
  const isCure = ({ id }: Statement) => id === 'gain-cure';
  const { settle, write, plan, isHarmful } = stepsOf(result, language, summaryOptions);
  const assumed = (id: string, rank: Rank, text: Statement['text'] | false | undefined) =>
    statementsOf({ id, topic: `measurements:${id}`, part: 'assumed', rank }, text);
  return [
    ...statementsOf(
      { id: 'verdict', topic: 'option:verdict', part: 'why' },
      // The reason words a doubt on survival in general, and the option's own verdict has its condition.
      last &&
        last.outcome.status !== 'ok' &&
        survivalClause(last) &&
        asSentence(last.outcome.headline, language),
    ),
    ...statementsOf(
      { id: 'ended-cause', topic: 'cause:ended', part: 'why', rank: 'main' },
      ended && message(messages.today, { sentence: asClause(ended) }),
    ),
    ...statementsOf(
      { id: 'throughput', topic: 'cause:throughput', part: 'why', rank: 'main' },
      throughputReason(result),
    ),
    ...statementsOf({ id: 'disks', topic: 'cause:disks', part: 'why', rank: 'main' }, diskReason(result)),
    ...statementsOf({ id: 'room', topic: 'cause:room', part: 'why', rank: 'main' }, roomReason(result)),
    ...statementsOf({ id: 'queues', topic: 'cause:queues', part: 'why', rank: 'main' }, queueReason(result)),
    ...statementsOf(
      { id: 'nearer', topic: 'cause:nearer', part: 'why', rank: isFailed ? 'detail' : 'main' },
      leaderReason(result),
    ),
    ...compareTroubles(result),
    ...changeRisk(last, language),
    ...statementsOf(
      { id: 'loss-wait', topic: 'option:loss-wait', part: 'also', rank: 'main' },
      lossWait(result),
    ),
    ...assumed('guess', 'vital', guess && guessText(guess, language)),
    ...remarks.filter(isCure),
    // A failure comes before the steps of the change, and a lesser problem after them.
    ...(isFailed ? settle : []),
    ...remarks.filter((one) => !isFileStep(one) && !isCure(one)),
    ...write,
    // Nobody needs to finish the files of a change that should not be made.
    ...remarks
      .filter(isFileStep)
      .map((one) => (isHarmful && !summaryOptions.written ? { ...one, rank: 'detail' as const } : one)),
    ...plan,
    // The correction of an ignored value settles the doubt.
    ...(isFailed || remarks.some(({ id }) => id === correctionId) ? [] : settle),
    ...assumed('round-trip', 'vital', roundTrip),
    ...assumed('waits', 'detail', measure),
    ...assumed(
      'expected',
      expected?.isAlike ? 'detail' : 'vital',
      expected && paragraph([expected.sentence ?? [], expected.advice ?? []].flat()),
    ),
    ...assumed(
      'data',
      hasDates && (!expected || expected.isAlike) ? 'main' : 'detail',
      data && message(messages.data, { data }),
    ),
  ];
}

/**
 * Returns the problems of the options, each once, and why an option has no change plan. `told` are the options whose
 * verdicts stand elsewhere with their reasons.
 */
export function compareTroubles(
  result: CompareResult,
  told: readonly ComparedOption[] = result.options.slice(-1),
): Statement[] {
  const { options } = result;
  const [today, last] = [options[0], options.at(-1)];
  const isTodayTold = remarksOf(result).some(({ id }) => id === 'today');
  const isTold = (option: ComparedOption) =>
    (option === today && isTodayTold) ||
    told.some((one) => one === option || (option === today ? hasLikeTrouble : hasEqualTrouble)(option, one));
  const troubles = options.flatMap((option, index) => {
    const { problem, name, isPending } = option;
    const { status } = option.outcome;
    const alike = options.filter((other) => other === option || hasEqualTrouble(option, other));
    if (isPending || status === 'ok' || isTold(option) || alike.find((one) => !isTold(one)) !== option)
      return [];
    const head = { id: 'trouble', topic: `option:${index}`, part: 'also', status } as const;
    if (problem !== undefined)
      return statementsOf({ ...head, rank: 'vital' }, message(messages.unread, { name, problem }));
    const isOnlyToday = option === today && alike.length === 1;
    const names = alike.map((one) => (one === today ? message(messages.todaysCluster) : changeName(one)));
    // Beside a gain, the table shows what is wrong today, and the headline says that the option ends it.
    const isEnded = isOnlyToday && last?.gains[0] && isWorse(status, last.outcome.status);
    return statementsOf(
      { ...head, rank: isEnded ? 'detail' : 'vital' },
      isOnlyToday ? todaysVerdict(option) : verdictWith(option, listOf(names)),
    );
  });
  return [
    ...troubles,
    ...options.flatMap(({ noChange }, index) =>
      statementsOf({ id: 'no-change', topic: `order:${index}`, part: 'also', rank: 'vital' }, noChange),
    ),
  ];
}

/** Names the risk that the row on the change plan mentions. */
function changeRisk(option: ComparedOption | undefined, language: Language): Statement[] {
  if (!option?.change?.risk) return [];
  const {
    risk,
    outcome: { status },
  } = option.change;
  return statementsOf(
    { id: 'change-risk', topic: 'risks', part: 'also', rank: 'main', status },
    message(status === 'unknown' ? messages.changeDoubt : messages.changeRisk, {
      risk: asSentence(risk, language),
    }),
  );
}

/** Returns the steps that look into the problem behind the mark, write the files, and plan the change. */
function stepsOf(
  { options }: CompareResult,
  language: Language,
  { flags = [], workload = [], written }: CompareSummaryOptions,
) {
  const [today, last] = [options[0], options.at(-1)];
  const step = (id: string, title: Template, command?: string, rank?: Rank) =>
    stepStatements(id, [{ title: formatIn(language)(title), commands: command ? [command] : [] }], rank);
  if (!today || !last) return { settle: [], write: [], plan: [], isHarmful: false };
  const pathOf = (option: ComparedOption | undefined) => (option?.edits ? written : option?.name);
  const kind = troubleKindOf(last);
  // The flags describe today's cluster, and a problem that it has too can be looked into without the option's files.
  const isShared = kind && hasLikeTrouble(today, last);
  const planned = options.findLast(
    ({ change }) =>
      change !== null && (change.steps > 0 || !change.ok || change.outcome.status === 'warning'),
  );
  const wanted = pathOf(planned);
  const isUnwritten = last.edits !== undefined && written === undefined;
  const { ok, outcome } = planned?.change ?? {};
  // A problem of the option alone needs its files. Those that were written already have the values of the flags.
  const path = isShared ? today.name : pathOf(last);
  const given = isShared || !last.edits ? [...flags, ...(kind === 'capacity' ? workload : [])] : [];
  const command =
    kind &&
    path &&
    !/^-$|:/.test(path) &&
    commandForSameCluster({ path }, { language, input: [path, ...given] }, followUps[kind][0]);
  const { status } = last.outcome;
  // More room can bring a shortage of something else to light, which is no reason to do without the room.
  const onlyGainsCapacity = kind === 'capacity' && last.gains.some(({ what }) => what === 'capacity');
  const isHarmful =
    status === 'failed' &&
    !hasLikeTrouble(today, last) &&
    (last.drawbacks.length > 0 || (today.outcome.status === 'ok' && !onlyGainsCapacity));
  return {
    isHarmful,
    settle: [
      ...(isHarmful ? step('hold-back', messages.holdBack) : []),
      ...(kind && command
        ? step(
            'settle',
            kind === 'survival' && status === 'unknown' ? messages.settleDoubt : followUps[kind][1],
            command,
            'vital',
          )
        : []),
    ],
    write: isUnwritten
      ? step(
          'write',
          status === 'failed' ? messages.writeAnyway : messages.writeFiles,
          undefined,
          isHarmful || (last.differsOnlyIn && !last.change?.steps) ? 'detail' : 'main',
        )
      : [],
    plan:
      wanted && !isUnwritten
        ? step(
            'plan',
            !ok ? messages.seeRefusal : outcome?.status === 'ok' ? messages.seeSteps : messages.seeRisks,
            ['regionwise', 'change', today.name, wanted, ...flags].map(shellWord).join(' '),
          )
        : [],
  };
}
