/** Describes the effect of a loss on TiCDC and monitoring. They hold no Regions, so they never change a verdict's mark. */

import { message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { Unrendered } from '../../base/messages/rendered';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import type { Node } from '../../model/description/nodes';
import type { CompanionLoss } from '../../model/results/results';

const noneLeftMessages = {
  ticdc: tr('The changefeeds stop, because no TiCDC is left.'),
  monitoring: tr('You lose your metrics and alerts, because no Prometheus is left.'),
  alertmanager: tr('You lose your alerts, because no Alertmanager is left.'),
};

const messages = {
  move: tr('The changefeeds move to {names}.'),
  mayMove: tr('The changefeeds move to {names}, unless the failure hits there too.'),
};

/** Returns the effects on the companions in the failed `domains`. Changefeeds move only if the cluster still serves. */
export function companionLosses(
  nodes: readonly Node[],
  domains: readonly FailedDomain[],
  clusterServes: boolean,
): Unrendered<CompanionLoss>[] {
  const lost = new Set(domains.flatMap((domain) => domain.nodes));
  // These nodes have no known location, so the failure may hit them too.
  const perhapsLost = new Set(domains.flatMap((domain) => domain.possibleNodes));
  const losses = (['ticdc', 'monitoring', 'alertmanager'] as const).flatMap(
    (role): Unrendered<CompanionLoss>[] => {
      const running = nodes.filter((node) => node.role === role && !node.isDown);
      const survivors = running.filter((node) => !lost.has(node));
      if (survivors.length === running.length) return [];
      if (survivors.length === 0) return [{ role, takeOver: [], sentence: message(noneLeftMessages[role]) }];
      if (role !== 'ticdc' || !clusterServes) return [];
      const certainSurvivors = survivors.filter((node) => !perhapsLost.has(node));
      const names = abbreviatedList([
        ...new Set(
          (certainSurvivors.length > 0 ? certainSurvivors : survivors).map((node) => node.machineName),
        ),
      ]);
      const sentence = message(certainSurvivors.length > 0 ? messages.move : messages.mayMove, { names });
      return [{ role, takeOver: certainSurvivors.map(({ id }) => id), sentence }];
    },
  );
  // Do not report the loss of Alertmanager if Prometheus is lost too, because no alert would reach it anyway.
  const hasMetrics = losses.every(({ role }) => role !== 'monitoring');
  return losses.filter(({ role }) => hasMetrics || role !== 'alertmanager');
}
