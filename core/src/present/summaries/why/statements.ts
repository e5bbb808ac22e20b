/** Lists everything that `why` says in words. What the headline is about gives the reason, and the rest stands below. */

import { causeTopic } from '../../../answers/diagnosis/points';
import { formatIn, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { remarksOf } from '../../../model/results/statements/remark';
import type { WhyResult } from '../../../model/results/why-result';
import type { Statement } from '../../summary';
import { commandForSameCluster, type SummaryOptions, statementsOf, stepStatements } from '../parts';
import { regionFigures, storeFigures } from './figures';
import { symptomStatements, topicOfCause } from './symptoms';

const messages = {
  collect: tr(
    'Save the pd-ctl output of the running cluster, and ask again with `--state`. This prints the commands that save it:',
  ),
  tiflash: tr(
    'Some data of TiFlash is out of reach. TiKV does not depend on TiFlash, so transactions go on.',
  ),
  load: tr('The remaining nodes must take over the requests and the data of the failed ones.'),
  simulate: tr('See how this failure affects the applications, and what to do about it:'),
  sentence: tr('{due}.'),
};

/** What the headline is about. `other` is an outage, an unread file, or a loss that harms more than the Regions. */
type Lead = 'symptom' | 'state' | 'scheduling' | 'other';

const schedulingConditions: readonly string[] = [
  'scheduling',
  'symptoms',
  'replicas',
  'pd',
  'quorums',
  'repair',
  'room',
];

function leadOf({ outcome: { decidedBy }, now, notUp, symptoms: [worst] = [] }: WhyResult): Lead {
  if (now) return 'other';
  if (decidedBy === 'states' || (decidedBy === undefined && notUp)) return 'state';
  const isShortfall = decidedBy === 'replicas' && worst?.what === 'not-repaired';
  if (worst && (decidedBy === undefined || decidedBy === 'symptoms' || isShortfall)) return 'symptom';
  return decidedBy === undefined || schedulingConditions.includes(decidedBy) ? 'scheduling' : 'other';
}

export function whyStatements(result: WhyResult, options: SummaryOptions): Statement[] {
  const { language } = options;
  const { overall, store, now, symptoms = [] } = result;
  const lead = leadOf(result);
  const hasCounts = !isGuess(result) && !isUnseen(result) && !now?.isUpperBound && now?.basis !== 'possible';
  const isDiskNews = symptoms.length === 0 || symptoms.some(({ disk }) => disk);
  const shareCause = symptoms.length === 0 && store?.share?.cause;
  const isEmpty = lead === 'scheduling' && store?.share?.isEmpty;
  const verdict = verdictStatements(result, lead);
  const reasons = verdict.flatMap(({ part, topic }) => (part === 'reason' ? topic : []));
  const odd = now ? [] : symptomStatements(symptoms, lead === 'symptom', reasons);
  return [
    ...odd.filter(({ rank }) => rank !== undefined),
    ...statementsOf(
      { id: 'share-cause', topic: 'cause:share', part: isEmpty ? 'reason' : 'why', rank: 'main' },
      shareCause,
    ),
    ...lossReason(result),
    ...stateStatements(result, lead),
    ...verdict,
    ...diskStatements(result),
    // The causes that were not found come after the evidence.
    ...odd.filter(({ rank }) => rank === undefined),
    ...(overall && hasCounts ? regionFigures(overall.regions, language) : []),
    ...(store ? storeFigures(store, isDiskNews, language) : []),
    ...actionStatements(result, options),
  ];
}

/** Returns the reason if a failure harms TiFlash or the load, about which PD's scheduling says nothing. */
function lossReason({ outcome: { decidedBy, status, guess }, failed, now }: WhyResult): Statement[] {
  const isHarmed = failed.length > 0 && !now && !guess && status !== 'unknown';
  return statementsOf(
    { id: 'loss', topic: 'cause:loss', part: 'reason', rank: 'main' },
    isHarmed && (decidedBy === 'tiflash' || decidedBy === 'load') && message(messages[decidedBy]),
  );
}

/** Beside a list of nodes, generated Regions can show an obstacle, but not that PD is really repairing. */
function isGuess({ symptoms, notUp, overall }: WhyResult): boolean {
  return (symptoms ?? notUp) !== undefined && overall?.regions.source === 'made' && !overall.regions.stuck;
}

/** Without dumps, the figures of a healthy cluster only describe the generated Regions. */
function isUnseen({ verdict, outcome }: WhyResult): boolean {
  return verdict.ok && outcome.conditions.some(({ rests }) => rests.includes('--state'));
}

/** Returns the nodes that are not Up, with the meaning of each state. */
function stateStatements({ notUp = [], symptoms: [worst] = [], now }: WhyResult, lead: Lead): Statement[] {
  return notUp.flatMap(({ what, nodes, listing, meaning }, at): Statement[] => {
    const [node, second] = nodes;
    const parts = (named: Pick<Statement, 'part' | 'rank'>, meant: typeof named) => [
      ...statementsOf({ id: 'state', topic: `states:${at}`, ...named }, listing),
      ...statementsOf({ id: 'state-meaning', topic: `states:meaning-${at}`, ...meant }, meaning),
    ];
    const [shown, waiting] = [{ part: 'why', rank: 'vital' }, { part: 'why' }] as const;
    const isPlain = !second && notUp.length === 1 && ['Down', 'Disconnected'].includes(node?.state ?? '');
    if (lead === 'state' && at === 0)
      return parts(isPlain ? waiting : shown, { part: 'reason', rank: 'vital' });
    // What PD usually does with such a store would contradict the cause, or the outage.
    if (nodes.every(({ address }) => now?.down.includes(address))) return parts(shown, waiting);
    if (lead === 'symptom' && !second && node?.address === worst?.subject)
      return parts(waiting, what === 'leaving-down' ? shown : waiting);
    const status = what === 'tombstone-record' ? undefined : 'warning';
    const text = paragraph([listing, meaning ?? '']);
    return [{ id: 'state', topic: `states:${at}`, part: 'also', rank: 'vital', status, text }];
  });
}

/** Returns the points of the verdict and the further obstacles, without those that a cause or a state gives. */
function verdictStatements(result: WhyResult, lead: Lead): Statement[] {
  const { overall, store, failed, notUp, now, outcome, symptoms = [] } = result;
  const found = now
    ? []
    : symptoms.flatMap(({ causes }) => causes.filter(({ status }) => status === 'found'));
  const told = new Set([
    ...found.map(topicOfCause),
    ...(notUp || now ? [causeTopic('store-down')] : []),
    ...(symptoms.some(({ what }) => what === 'disk-use') ? [causeTopic('low-space')] : []),
  ]);
  const points = remarksOf(result);
  const has = (wanted: string) => points.some(({ id }) => id === wanted);
  const isMade = overall?.regions.source === 'made';
  const refuses = Boolean(store && store.takesPeers.length + store.takesLeaders.length > 0);
  const isExplained = has('obstacle') || store?.share?.isEmpty === true;
  /** A point of these kinds waits for `--all` if it repeats something, or is good news beside a problem. */
  const waits: Readonly<Record<string, boolean>> = {
    placed: lead === 'scheduling' ? has('obstacle') : !overall?.regions.helped,
    moves:
      lead === 'scheduling' ? isExplained && !refuses : !refuses || found.length > 0 || notUp !== undefined,
    'no-load': outcome.status === 'warning' || outcome.status === 'failed',
    stuck: Boolean(overall?.regions.helped) || (isMade && outcome.decidedBy === 'scheduling'),
  };
  let hasReason = lead !== 'scheduling' || Boolean(store?.share?.isEmpty && store.share.cause);
  const own = points.flatMap((point): Statement[] => {
    const { id, topic, part } = point;
    // A cause that the headline does not explain still has to stand below it.
    const isToldElsewhere = told.has(topic) && (hasReason || part !== 'reason');
    if (isToldElsewhere || (id === 'placed' && isGuess(result) && lead !== 'scheduling')) return [];
    if (waits[id]) return [{ ...point, part: 'why', rank: 'detail' }];
    if (part !== 'reason') return [point];
    if (!hasReason) {
      hasReason = true;
      return [point];
    }
    if (id === 'unseen') return [{ ...point, part: 'assumed', rank: 'vital' }];
    return [id === 'obstacle' ? { ...point, part: 'also', status: 'warning' } : { ...point, part: 'why' }];
  });
  const further = (overall?.obstacles ?? []).flatMap(({ code, sentence }) => {
    const topic = causeTopic(code);
    const isNew = !told.has(topic) && !points.some((point) => point.topic === topic) && failed.length === 0;
    told.add(topic);
    return statementsOf(
      { id: 'obstacle', topic, part: 'also', rank: 'main', status: 'warning' },
      isNew && sentence,
    );
  });
  return [...own, ...further];
}

/** Returns what fills the disks that are low on space. */
function diskStatements({ diskContents, now, outcome, symptoms = [] }: WhyResult): Statement[] {
  if (diskContents === undefined) return [];
  const { seen, otherFiles, withoutOtherFiles, settings, unseen } = diskContents;
  const isHeadline =
    otherFiles === 'large' && outcome.decidedBy === 'scheduling' && outcome.status === 'warning';
  const isSaid = symptoms.length === 0 ? isHeadline : symptoms.some(({ what }) => what === 'disk-use');
  const why = { part: 'why', rank: 'main' } as const;
  // In an outage, only the settings that enlarge the data matter, because a step may drop tables.
  const named = settings.flatMap(({ part, key, sentence }) =>
    statementsOf(
      { id: 'disk-setting', topic: `settings:${key}`, ...why },
      (!now || part === 'data') && sentence,
    ),
  );
  if (now) return named;
  return [
    ...statementsOf(
      { id: 'disk-contents', topic: 'disks:contents', ...why },
      seen && !isSaid && message(messages.sentence, { due: seen }),
    ),
    ...statementsOf({ id: 'other-files', topic: 'disks:other-files', ...why }, withoutOtherFiles?.sentence),
    ...named,
    // The steps have the same commands.
    ...statementsOf(
      { id: 'disk-unseen', topic: 'disks:unseen', part: 'why' },
      !withoutOtherFiles?.isEnough && unseen,
    ),
  ];
}

function actionStatements(result: WhyResult, options: SummaryOptions): Statement[] {
  const collect = {
    title: formatIn(options.language)(messages.collect),
    commands: [commandForSameCluster(result, options, 'collect')],
  };
  const simulate = {
    title: formatIn(options.language)(messages.simulate),
    commands: [commandForSameCluster(result, options, 'simulate', '--fail', result.failed.join(','))],
  };
  const steps = stepStatements('next', [
    ...result.next,
    ...(isUnseen(result) ? [collect] : []),
    ...(result.next.length === 0 && lossReason(result).length > 0 ? [simulate] : []),
  ]);
  // The steps are in order, so the limit must not drop one that comes before a vital one.
  const last = steps.findLastIndex(({ rank }) => rank === 'vital');
  return steps.map((step, at) => (at < last && step.rank === 'main' ? { ...step, rank: 'vital' } : step));
}
