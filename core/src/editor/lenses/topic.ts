/** Decides which topic of the report a lens opens first. */

import { firstReasonOf, type Order } from '../../answers/size/order';
import type { Headline } from '../../model/results/outcome';
import type { Resource } from '../../model/results/resource';
import type { LensFigure } from './figure';

/** Returns the topic that explains the lack of a resource. */
export function topicOf(resource: Resource | 'failures' | null | undefined): LensFigure['topic'] {
  if (resource === 'disk-space') return 'disks';
  return resource === 'cpu' || resource === 'memory' ? resource : undefined;
}

/** Returns the topic of the resource that decides the verdict of `size`, or that runs short first. */
export function scarceTopicOf({
  outcome: { decidedBy },
  needs,
}: {
  readonly outcome: Headline;
  readonly needs: readonly Pick<Order, 'short' | 'because'>[];
}): LensFigure['topic'] {
  if (decidedBy === 'memory' || decidedBy === 'disks') return decidedBy;
  const [first] = needs
    .flatMap(({ short, because }) => (short ? { ...short, resource: firstReasonOf({ because, short }) } : []))
    .sort((a, b) => a.daysLeft - b.daysLeft);
  return topicOf(first?.resource);
}
