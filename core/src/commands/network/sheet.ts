/** Collects what the tab *Design* shows below its drawing: the places for the leaders, and the traffic on each link. */

import { listedSites } from '../../answers/network/site-waits';
import type { Language } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import { describeCluster } from '../../model/description/describe';
import { hasLongLink } from '../../model/network/waits';
import type { LeaderAdvice } from '../../model/results/network/network-result';
import { type LinkTraffic, linkTrafficOf } from '../../model/sizing/link-traffic';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import { leaderAdviceOf, mayAdvise } from './leader-advice';
import { type LeaderTable, leaderTableOf } from './leader-table';

export interface NetworkSheet {
  /** Undefined if the sites are so near that the place of the leaders hardly matters. */
  readonly leaders: LeaderTable | undefined;
  readonly advice: LeaderAdvice | undefined;
  /** Undefined if it was not asked for. */
  readonly traffic: readonly LinkTraffic[] | undefined;
}

/** Returns the sheet, or undefined for a cluster with one site. `isQuick` leaves out the tried advice and the traffic. */
export function networkSheetOf(
  opened: OpenedCluster,
  isQuick: boolean,
  language: Language,
): NetworkSheet | undefined {
  const { network, demand } = describeCluster(opened.cluster, opened.plan);
  if (network.sites.all.length === 1) return undefined;
  const isFar = hasLongLink(network);
  const table = isFar || (!isQuick && mayAdvise(network)) ? leaderTableOf(opened) : undefined;
  const advice = table && !isQuick ? leaderAdviceOf(opened, table) : undefined;
  const listed = listedSites(network);
  return {
    leaders: isFar || advice ? table : undefined,
    advice: advice && rendered<LeaderAdvice>(advice, language),
    traffic: isQuick
      ? undefined
      : linkTrafficOf(demand).filter(({ link }) =>
          link.ends.every((end) => end.some((site) => listed.includes(site))),
        ),
  };
}
