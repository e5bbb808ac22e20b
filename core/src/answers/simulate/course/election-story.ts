/** Tells the election of an example Region from one run of the Raft engine. */

import { message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { oneElection } from '../../../engines/elections/one-election';
import type { Region } from '../../../engines/placement/model/region';
import { electionMessageMs } from '../../../model/network/waits';
import type { RegionLogEntry } from '../../../model/results/simulation/course';
import type { Gap } from '../../../simulator/simulation/gaps';
import { voterStores } from '../../../simulator/simulation/region-history';
import type { SimulationRun } from '../../../simulator/simulation/simulation';
import { storeName } from './store-names';

const messages = {
  asks: tr('{store} has not heard from a leader (raft-election-timeout-ticks), and asks for votes.'),
  fails: tr('{store} asks for votes, but gets no majority yet.'),
  oneVote: tr('{voters} votes for it. With {votes} of {count} votes, {store} is the leader.'),
  votes: tr('{voters} vote for it. With {votes} of {count} votes, {store} is the leader.'),
};

const setting = { component: 'tikv', key: 'raftstore.raft-election-timeout-ticks' } as const;

/**
 * Returns an election that the leader of `region` wins among the stores `up`. It ends before `untilMs`, and not after
 * the simulator's last election of the same failure. Returns undefined if no run does.
 */
export function electionStory(
  { stage: { script, gaps } }: SimulationRun,
  { fromMs, loss }: Gap,
  region: Region,
  up: readonly number[],
  untilMs: number,
): { readonly endsMs: number; readonly entries: readonly Unrendered<RegionLogEntry>[] } | undefined {
  const { raftstore: settings, requests } = script.described;
  const lastMs = gaps.all.reduce(
    (last, gap) => (gap.fromMs === fromMs && gap.hasKeptQuorum ? Math.max(last, gap.toMs) : last),
    0,
  );
  const count = voterStores(region).length;
  const hang = loss === 'hang' ? requests.hang : undefined;
  const question = {
    settings,
    voters: count,
    survivors: up.length,
    how: loss,
    hang,
    latencyMs: electionMessageMs(script.described.network),
  };
  const election = oneElection(question, script.seed + fromMs, Math.min(lastMs, untilMs - 1) - fromMs);
  if (election === undefined) return undefined;
  const isWinner = (id: number) => Number(id === region.leader?.storeId);
  const names = up.toSorted((a, b) => isWinner(b) - isWinner(a)).map((id) => storeName(script.described, id));
  const nameOf = (survivor: number) => names[survivor] ?? '';
  const { campaigns, votes, ms } = election;
  const asked = campaigns.map((campaign): Unrendered<RegionLogEntry> => {
    const wins = campaign === campaigns.at(-1);
    const text = message(wins ? messages.asks : messages.fails, { store: nameOf(campaign.survivor) });
    return { tMs: fromMs + campaign.ms, by: 'raft', text, ...(wins && { setting }) };
  });
  const args = { voters: listOf(votes.map(nameOf).sort()), votes: votes.length + 1, count, store: nameOf(0) };
  const text = message(votes.length > 1 ? messages.votes : messages.oneVote, args);
  return { endsMs: fromMs + ms, entries: [...asked, { tMs: fromMs + ms, by: 'raft', text }] };
}
