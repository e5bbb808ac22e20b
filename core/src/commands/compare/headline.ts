/** Words the verdict of `compare`. The headline is the main difference, and the reason has its price and the cause of the mark. */

import {
  type Language,
  type Message,
  message,
  render,
  tr,
  trAs,
  verbatim,
  type Wording,
} from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
import { isMachineLevel } from '../../input/cluster/level-names';
import { levelWord } from '../../model/results/names';
import { fitsHeadline, type Headline, headlineOf } from '../../model/results/outcome';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import {
  hasEqualTrouble,
  hasKind,
  hasTroubleToday,
  survivalClause,
  thisChange,
  todaysVerdict,
  troubleKindOf,
  verdictClause,
  verdictWith,
} from '../../model/results/proposal/option-trouble';
import type { Remark } from '../../model/results/statements/remark';
import { type News, type NewsPhrase, newsOf } from './news';

const messages = {
  pending: tr('Working out the answers…'),
  unread: tr('cannot be read'),
  one: tr('{name} {difference}'),
  unlike: tr('Unlike today’s cluster, {name} {difference}'),
  both: tr('{name} {gain}, but {drawback}'),
  it: tr('It {difference}.'),
  but: tr('But it {difference}.'),
  also: tr('It also {difference}.'),
  inVain: tr('The comparison shows no advantage over today’s cluster.'),
  inReturn: tr('In return, {name} {difference}.'),
  waitAndPrice: tr('It {gain}, but also {difference}.'),
  shared: tr('With or without {option}, {verdict}.'),
  doubt: tr('One question stays open: {verdict}.'),
  sharedDoubt: tr('One question stays open, with or without this change: {verdict}.'),
  guessed: tr('That is not certain, because the files do not give the zone of every machine.'),
  inside: tr('Today’s cluster already survives the loss of a whole {wider}, so the {level}s add no safety.'),
  gainAndPrice: tr('Unlike today’s cluster, {name} {gain}, but it {drawback}.'),
  named: tr('{headline}.'),
  like: tr('With {option}, {verdict}. Today’s cluster has that problem too.'),
};

/** Each name of an option as it begins a sentence, and as it stands inside one. */
const names = {
  proposal: [tr('The proposal'), tr('the proposal')],
  named: [tr('Option {name}'), tr('option {name}')],
  bare: [verbatim('{name}'), verbatim('{name}')],
  last: [tr('The last option'), tr('the last option')],
  it: [trAs('option', 'It'), trAs('option', 'it')],
} as const;

type Name = (typeof names)[keyof typeof names];

export interface CompareVerdict {
  readonly outcome: Headline;
  /** The one or two sentences of the reason. */
  readonly remarks: readonly Remark[];
}

/** Returns the verdict on `last`. `cause` is a sentence that says how its difference comes about, if that is known. */
export function compareVerdict(
  today: ComparedOption,
  last: ComparedOption,
  language: Language,
  cause?: Wording,
): CompareVerdict {
  const verdict = (status: Headline['status'], ...choices: Message[]) =>
    rendered<Headline>(headlineOf(status, ...choices), language);
  if (last.isPending || today.isPending)
    return { outcome: verdict('unknown', message(messages.pending)), remarks: [] };
  if (last === today) return { outcome: last.outcome, remarks: ownReason(last, language) };
  const news = newsIn(today, last);
  // A long path gives way to a few words.
  const own: Name[] = [nameOf(last), ...(last.edits ? [] : [names.bare, names.last])];
  const worded = (name: Name, ...named: NewsPhrase[]) => headlineWith(name, last.name, named);
  const plain = { ...news.lead, isNovel: false };
  const [first = names.it] = own;
  const pairs = pairIn(news).map((pair) => worded(first, ...pair));
  const { flaw: but } = news;
  const gains = [plain, { text: plain.short ?? plain.text }];
  const outcome = verdict(
    news.status,
    ...pairs,
    ...(but ? [...own, names.it].flatMap((name) => gains.map((gain) => worded(name, gain, but))) : []),
    ...own.flatMap((name) => [worded(name, news.lead), worded(name, plain)]),
    ...own.map((name) => worded(name, { text: plain.short ?? plain.text })),
    worded(names.it, { text: plain.short ?? plain.text }),
  );
  const hasPair = pairs.some((pair) => fitsHeadline(render(pair, language)));
  return { outcome, remarks: reasonsOf(today, last, news, hasPair, language, cause) };
}

/** Returns the same verdict for a list of several options. It always has the option's `name`, however long that is. */
export function optionVerdict(
  today: ComparedOption,
  option: ComparedOption,
  name: string,
  language: Language,
): Headline & { readonly reason: string } {
  const news = newsIn(today, option);
  const [pair] = pairIn(news);
  const headline = headlineWith(names.bare, name, pair ?? [news.lead, ...(news.flaw ? [news.flaw] : [])]);
  const reasons = reasonsOf(today, option, news, pair !== undefined, language);
  return {
    status: news.status,
    headline: render(headline, language),
    reason: render(paragraph(reasons.map(({ text }) => text)), language),
  };
}

function nameOf({ edits, name }: ComparedOption): Name {
  return edits ? names.proposal : hasKind(name) ? names.bare : names.named;
}

function newsIn(today: ComparedOption, option: ComparedOption): News {
  return option.problem === undefined
    ? newsOf(today, option)
    : { status: option.outcome.status, lead: { text: message(messages.unread) } };
}

/** Returns the gain with its price, if the headline should name both. A cost beside a bad mark would be read as its cause. */
function pairIn({ status, lead, gain, price }: News): (readonly NewsPhrase[])[] {
  return lead === gain && price && (status === 'ok' || !price.isCost) ? [[lead, price]] : [];
}

function headlineWith([start, inside]: Name, name: string, [lead, price]: readonly NewsPhrase[]): Message {
  const difference = lead?.text ?? '';
  if (price)
    return message(messages.both, {
      name: message(start, { name }),
      gain: difference,
      drawback: price.clause ?? price.text,
    });
  return lead?.isNovel
    ? message(messages.unlike, { name: message(inside, { name }), difference })
    : message(messages.one, { name: message(start, { name }), difference });
}

/** Returns what the headline leaves to say, in the order of a screen. `hasPrice` is true if it names the price. */
function reasonsOf(
  today: ComparedOption,
  last: ComparedOption,
  news: News,
  hasPrice: boolean,
  language: Language,
  cause?: Wording,
): Remark[] {
  const { lead, gain, bonus, price, drawback, risk, means, uneven, isVerdictTold } = news;
  const remark = (id: string, text: Wording | false | undefined) =>
    text ? [{ id, topic: `cause:${id}`, text: render(text, language) } as const] : [];
  if (last.problem !== undefined)
    return remark('unread', last.problem).map((one) => ({ ...one, part: 'reason', rank: 'vital' }));
  const untold = [...new Set([price, drawback, risk])].flatMap((one) =>
    one && one !== lead && !(hasPrice && one === price) ? [one] : [],
  );
  const isOk = last.outcome.status === 'ok';
  const mark = remark(
    'mark',
    news.isInVain ? message(messages.inVain) : !isOk && !isVerdictTold && markSentence(today, last, lead),
  );
  // The drawbacks and the mark would take both sentences, so a shorter wait shares the first.
  const sharesSentence = gain?.isWait && gain !== lead && untold.length > 0 && mark.length > 0;
  const drawbacks = remark(
    'drawback',
    untold.length > 0 &&
      message(
        sharesSentence
          ? messages.waitAndPrice
          : hasPrice || lead.isDrawback || news.flaw
            ? messages.also
            : messages.but,
        {
          difference: listOf(untold.map(({ text }) => text)),
          gain: gain?.text ?? '',
        },
      ),
  );
  const asReason = (one: ReturnType<typeof remark>[number]) =>
    ({ ...one, part: 'reason', rank: 'vital' }) as const;
  if (uneven?.cause) {
    const trade = remark('gain', tradeSentence(last, gain, untold));
    return [remark('majority', uneven.cause), trade, mark].flat().map(asReason);
  }
  // The cause of a new failure follows the headline at once. The gain then names the option again.
  const leadsWithMark =
    lead.isDrawback && last.outcome.status === 'failed' && mark.length > 0 && !hasTroubleToday(today, last);
  const [, subject] = leadsWithMark ? nameOf(last) : names.it;
  const gains = remark(
    'gain',
    gain && gain !== lead
      ? message(messages.inReturn, { name: message(subject, { name: last.name }), difference: gain.text })
      : bonus && message(messages.also, { difference: bonus.text }),
  );
  const how = remark('means', cause ?? (means && message(messages.it, { difference: means })));
  const isEnded = isOk && today.outcome.status !== 'ok' && today.problem === undefined;
  // A headline on survival and its row already say what today's cluster does not survive.
  const isRepeat =
    lead.isNovel && today.outcome.status === 'failed' && troubleKindOf(today) === 'survival' && means;
  const ended = remark('today', isEnded && !isRepeat && todaysVerdict(today));
  // The option's own verdict explains its mark if nothing else does.
  const isPlain = !isOk || (news.status === 'ok' && !lead.isNovel);
  const isBare = isPlain && [drawbacks, mark, gains, how].flat().length === 0;
  const own = remark('mark', isBare && (isOk ? unchangedSentence(today, last) : verdictWith(last)));
  const chosen = [drawbacks, mark, gains, ended, how, own].flat().slice(0, 2);
  return [how, drawbacks, ...(leadsWithMark ? [mark, gains] : [gains, ended, mark]), own]
    .flat()
    .flatMap((one) => (chosen.includes(one) ? asReason(one) : []));
}

/** Says what an option gains and loses besides. It follows a sentence on a site, so it names the option again. */
function tradeSentence(
  option: ComparedOption,
  gain: NewsPhrase | undefined,
  prices: readonly NewsPhrase[],
): Message | undefined {
  const name = nameOf(option);
  const drawback = listOf(prices.map(({ text }) => text));
  if (gain && prices.length > 0)
    return message(messages.gainAndPrice, {
      name: message(name[1], { name: option.name }),
      gain: gain.text,
      drawback,
    });
  const only = gain ?? (prices.length > 0 && { text: drawback });
  return only ? message(messages.named, { headline: headlineWith(name, option.name, [only]) }) : undefined;
}

/** Says what a sound option survives, if nothing else explains its mark. */
function unchangedSentence(today: ComparedOption, last: ComparedOption): Message {
  const [before, after] = [today, last].map(
    ({ survives }) => survives.find(({ status }) => status === 'ok')?.level,
  );
  if (after === undefined || before !== after) return verdictWith(last);
  const added = last.survives.find(
    ({ level, status }) => status === 'ok' && today.survives.every((one) => one.level !== level),
  );
  return added && !isMachineLevel(added.level) && last.gains.length === 0
    ? message(messages.inside, { wider: levelWord(after), level: levelWord(added.level) })
    : message(messages.shared, { option: thisChange, verdict: verdictClause(last) });
}

/** Says what the files leave open about a cluster that is compared with no other. */
function ownReason(option: ComparedOption, language: Language): Remark[] {
  const verdict = option.outcome.status === 'unknown' && survivalClause(option);
  if (!verdict) return [];
  const text = render(message(messages.doubt, { verdict }), language);
  return [{ id: 'mark', topic: 'cause:mark', part: 'reason', rank: 'vital', text }];
}

function markSentence(today: ComparedOption, last: ComparedOption, lead: NewsPhrase): Message {
  const [verdict, isShared] = [verdictClause(last), hasTroubleToday(today, last)];
  // What the files leave open is no effect of the change, so it does not follow "With this change".
  if (last.outcome.status === 'unknown' && !last.shortage) {
    const isGuess = troubleKindOf(last) === 'survival' && last.losses.some(({ likely }) => likely === 'ok');
    if (isGuess && lead.isNovel && !isShared) return message(messages.guessed);
    // A question about a region is new to a cluster that has only one today.
    const open =
      troubleKindOf(last) === 'survival' && last.survives.find(({ status }) => status === 'unknown');
    const isNewLevel = open && today.survives.every(({ level }) => level !== open.level);
    return message(isShared && !isNewLevel ? messages.sharedDoubt : messages.doubt, { verdict });
  }
  if (!isShared) return verdictWith(last);
  return message(hasEqualTrouble(today, last) ? messages.shared : messages.like, {
    option: thisChange,
    verdict,
  });
}
