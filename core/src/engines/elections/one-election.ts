/** Runs one election message by message, and reports who asked for votes and who gave them. */

import { randomStream } from '../../base/random';
import { MessageType } from '../raft/message';
import { simulateFailover } from './failover';
import type { FailoverQuestion } from './questions';

/** The survivors are numbered from 0, and the winner is 0. Times are in ms from the failure. */
export interface OneElection {
  /** Each time that a survivor began to ask for votes. The last entry is the winner's successful one. */
  readonly campaigns: readonly { readonly ms: number; readonly survivor: number }[];
  /** The other survivors that voted for the winner. */
  readonly votes: readonly number[];
  /** When the new leader serves. */
  readonly ms: number;
}

/** Even if only half of all elections end in time, this many runs miss one once in a million times. */
const maxRuns = 20;

/** Returns the first seeded election of a busy Region that ends within `withinMs`, or undefined if none does. */
export function oneElection(
  question: FailoverQuestion,
  seed: number,
  withinMs: number,
): OneElection | undefined {
  const { voters, survivors } = question;
  const ids = Array.from({ length: survivors }, (_, index) => voters - index);
  for (let run = 0; run < maxRuns; run++) {
    const campaigns: { ms: number; id: number }[] = [];
    const votes: { from: number; to: number; term: number }[] = [];
    let winner = { id: 0, term: 0 };
    const random = randomStream(seed, `example ${run}`);
    const { ms } = simulateFailover(
      { ...question, hasWrites: true },
      random,
      ({ type, from, to, term, reject }, ms) => {
        if (!ids.includes(from)) return;
        // A campaign sends several messages: one to each voter, for the pre-vote and again for the vote.
        const isNew = !campaigns.some(
          (other) => other.id === from && ms - other.ms < question.settings.baseTickMs,
        );
        if ((type === MessageType.PreVote || type === MessageType.Vote) && isNew)
          campaigns.push({ ms, id: from });
        if (type === MessageType.VoteResp && !reject) votes.push({ from, to, term });
        if (type === MessageType.App) winner = { id: from, term };
      },
    );
    if (!Number.isFinite(ms)) return undefined;
    if (ms > withinMs) continue;
    const order = [winner.id, ...ids.filter((id) => id !== winner.id)];
    return {
      ms,
      campaigns: campaigns
        .slice(0, campaigns.findLastIndex(({ id }) => id === winner.id) + 1)
        .map((campaign) => ({ ms: Math.round(campaign.ms), survivor: order.indexOf(campaign.id) })),
      votes: votes.flatMap(({ from, to, term }) =>
        to === winner.id && term === winner.term ? order.indexOf(from) : [],
      ),
    };
  }
  return undefined;
}
