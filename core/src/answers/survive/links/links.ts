/** Judges the cut of every link for `survive`, and answers `--require link`. */

import { type Message, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import { linkPath } from '../../../model/description/failures/partitions';
import { widestLevelAmong } from '../../../model/network/network';
import { linkTitle } from '../../../model/results/names';
import type { WorstLink } from '../../../model/results/network/link-survival';
import type { AnswerOutcome } from '../../../model/results/outcome';
import type { Safety } from '../../../model/results/safety';
import { isWorse, type Trouble, trouble, verdictOf, withRemarks } from '../../../model/results/verdict';
import { isCuredByForwarding } from '../../cuts/forwarding';
import { returnsBut } from '../../cuts/site-reach';
import type { Models } from '../../judge/after-loss';
import type { SafetyQuestion } from '../question';
import { downMessage, type SafetyJudgement, safetyOf } from '../safety';
import { type JudgedLink, judgeLink, zonesAreAssumed } from './cut-link';
import { tooManyLinks } from './limit';

const messages = {
  survives: {
    ...tr('Service returns by itself if any one link is cut'),
    short: tr('Survives any one cut link'),
  },
  fails: {
    ...tr('Queries keep failing if the link {link} is cut'),
    short: tr('Cannot lose one link'),
  },
  but: tr('If the link {link} is cut, service returns, but {why}'),
  harms: tr('If the link {link} is cut, {why}'),
  late: {
    ...tr('A cut link stops writes for longer than your goal allows'),
    short: tr('A cut link misses your goal'),
  },
  already: tr('Not safe even before a link is cut'),
  cannotTell: {
    ...tr('Cannot tell whether service returns if a link is cut'),
    short: tr('Cut link: cannot tell'),
  },
  safe: tr('Safe: service returns by itself if any one link is cut.'),
  unsafe: tr('Not safe: while the link {link} is cut, {why}.'),
  cut: tr('While that link is cut, {why}.'),
  because: tr('The reason is that {why}.'),
  returns: tr('The application still reaches PD’s leader and the leader of every Region.'),
  noRoute: tr('This assumes that the network finds no other route.'),
};

/** Returns true if the files show that links matter, so that screens name the worst one unasked. */
export function areLinksNotable({ network: { facts, sites } }: Description): boolean {
  return (facts.plan?.network.links.length ?? 0) > 0 || widestLevelAmong(sites.all) === 'region';
}

/** Judges each link on top of the `down` domains, and yields after each. If there are too many, it judges none. */
export function* judgingLinks(
  models: Models | undefined,
  down: readonly FailedDomain[],
): Generator<void, JudgedLink[]> {
  const judged: JudgedLink[] = [];
  if (models === undefined || tooManyLinks(models[0].described)) return judged;
  for (const link of models[0].described.network.links.all()) {
    judged.push(judgeLink(models, down, link));
    yield;
  }
  return judged;
}

function worstOf(links: readonly JudgedLink[]): JudgedLink | undefined {
  return links.toSorted(
    ({ result: a, details: ofA }, { result: b, details: ofB }) =>
      Number(isWorse(b.status, a.status)) - Number(isWorse(a.status, b.status)) ||
      // The rows name the lower end, so the worst link must not show less than another.
      b.failing.low - a.failing.low ||
      b.failing.mid - a.failing.mid ||
      Number(ofB !== undefined) - Number(ofA !== undefined),
  )[0];
}

export function worstLinkOf(links: readonly JudgedLink[]): Unrendered<WorstLink> | undefined {
  const worst = worstOf(links);
  if (worst === undefined) return undefined;
  const { link, result, reach } = worst;
  // Forwarding does nothing for the Regions that have no majority even without the cut.
  const isCured = result.failing.high === reach.failing.high && isCuredByForwarding(reach);
  return { ...result, title: linkTitle(link.between), isCuredByForwarding: isCured };
}

/** Answers `--require link`. `uncut` is the judgement of the cluster as it is, with the doubts about its files. */
export function linkRequirement(
  [main]: Models,
  question: SafetyQuestion,
  uncut: SafetyJudgement,
  links: readonly JudgedLink[],
): { readonly safety: Unrendered<Safety>; readonly outcome: Unrendered<AnswerOutcome> } {
  const pathsWith = (status: string) =>
    links.flatMap(({ link, result }) => (result.status === status ? linkPath(link) : []));
  const [unsafe, unknown] = [pathsWith('failed'), pathsWith('unknown')];
  const worst = worstOf(links);
  const notes = downMessage(main, question);
  const safety = safetyOf({ ...uncut, unsafe, unknown }, question);
  const answer = (fields: Partial<Unrendered<Safety>>, reason: Message | undefined, found?: Trouble) => ({
    safety: { ...safety, ...fields },
    outcome: withRemarks(
      verdictOf([{ what: 'require', trouble: found }], [message(messages.survives)]),
      reason ? [{ id: 'link', topic: 'links', part: 'reason', rank: 'main', text: reason }] : [],
    ),
  });
  if (uncut.answer === 'unsafe') return answer({}, undefined, trouble('failed', message(messages.already)));
  if (worst?.result.status === 'failed') {
    const args = { link: linkTitle(worst.link.between), why: worst.why ?? '' };
    const sentence = paragraph([message(messages.unsafe, args), message(messages.noRoute), ...notes]);
    if (worst.isLate)
      return answer(
        { answer: 'unsafe', sentence },
        worst.details,
        trouble('failed', message(messages.harms, args), message(messages.late)),
      );
    const reason = paragraph([message(messages.cut, args), message(messages.noRoute)]);
    return answer({ answer: 'unsafe', sentence }, reason, trouble('failed', message(messages.fails, args)));
  }
  const drawback = worst?.result.status === 'warning' ? worst : undefined;
  const why =
    (drawback ? undefined : worst?.why) ??
    uncut.why ??
    (main.described.hasUnnamedZones ? message(zonesAreAssumed) : undefined);
  if (why === undefined) {
    const args = drawback && { link: linkTitle(drawback.link.between), why: drawback.why ?? '' };
    return answer(
      { sentence: paragraph([message(messages.safe), ...notes]) },
      worst?.details ?? message(messages.returns),
      args &&
        trouble(
          'warning',
          message(messages.but, args),
          message(messages.harms, args),
          message(returnsBut, args),
        ),
    );
  }
  return answer(
    safetyOf({ ...uncut, answer: 'unknown', why, unproved: undefined, notes, unsafe, unknown }, question),
    message(messages.because, { why }),
    trouble('unknown', message(messages.cannotTell)),
  );
}
