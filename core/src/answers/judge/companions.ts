/** Describes the effect of a loss on TiCDC and monitoring. They hold no Regions, so they never change a verdict's mark. */

import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import type { Node } from '../../model/description/nodes';
import type { CompanionLoss } from '../../model/results/results';
import { listed } from '../conditions/name-lists';

const noneLeft = {
  ticdc: tr('The changefeeds stop, because no TiCDC is left.'),
  monitoring: tr('You lose your metrics and alerts, because no Prometheus is left.'),
  alertmanager: tr('You lose your alerts, because no Alertmanager is left.'),
};

const messages = {
  move: tr('The changefeeds move to {names}.'),
  mayMove: tr('The changefeeds move to {names}, unless the failure hits there too.'),
};

/** Returns the effects on the companions in the failed `domains`. Changefeeds move only if `serves` is true. */
export function companionLosses(
  nodes: readonly Node[],
  domains: readonly FailedDomain[],
  serves: boolean,
): Unrendered<CompanionLoss>[] {
  const lost = new Set(domains.flatMap((domain) => domain.nodes));
  const perhaps = new Set(domains.flatMap((domain) => domain.perhaps));
  const losses = (['ticdc', 'monitoring', 'alertmanager'] as const).flatMap(
    (role): Unrendered<CompanionLoss>[] => {
      const running = nodes.filter((node) => node.role === role && !node.isDown);
      const left = running.filter((node) => !lost.has(node));
      if (left.length === running.length) return [];
      if (left.length === 0) return [{ role, takeOver: [], sentence: message(noneLeft[role]) }];
      if (role !== 'ticdc' || !serves) return [];
      const certain = left.filter((node) => !perhaps.has(node));
      const names = listed([
        ...new Set((certain.length > 0 ? certain : left).map((node) => node.machineName)),
      ]);
      const sentence = message(certain.length > 0 ? messages.move : messages.mayMove, { names });
      return [{ role, takeOver: certain.map(({ id }) => id), sentence }];
    },
  );
  // Without Prometheus no alert reaches Alertmanager anyway, so its loss is not reported.
  const hasMetrics = losses.every(({ role }) => role !== 'monitoring');
  return losses.filter(({ role }) => hasMetrics || role !== 'alertmanager');
}
