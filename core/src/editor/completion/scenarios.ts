/** Completes a scenario, with the parts and the links of its cluster as the values of `fail` and `heal`. */

import { type Language, tr, translate } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { scenarioTree } from '../../input/formats/scenario/keys';
import { describeCluster } from '../../model/description/describe';
import { listDomains } from '../../model/description/failures/failure-domain';
import { listLinks } from '../../model/description/failures/link-choices';
import { linkPath } from '../../model/description/failures/partitions';
import { cursorAt } from '../cursor/find';
import { type Completion, completionOf, valueOffer } from './offer';
import { planOrScenarioCompletions } from './own-files';

const linkDetail = tr('the network between two sites');

/** Returns the completions at an offset. `cluster` is that of the scenario's topology, if it was found. */
export function scenarioCompletions(
  text: string,
  offset: number,
  cluster: Cluster | undefined,
  plan: Plan | undefined,
  language: Language,
): Completion[] {
  const cursor = cursorAt(text, offset);
  if (!cluster || cursor?.side !== 'value' || !/^events\.\[\]\.(?:fail|heal)$/.test(cursor.path.join('.')))
    return planOrScenarioCompletions(text, offset, scenarioTree, language);
  const described = describeCluster(cluster, plan);
  // Commas separate the parts, so only the last one is completed.
  const range = { from: cursor.from + cursor.typed.lastIndexOf(',') + 1, to: offset };
  return [
    ...listLinks(described.network).map((link) =>
      valueOffer(linkPath(link), translate(linkDetail, language)),
    ),
    ...listDomains(described).map(({ path }) => valueOffer(path)),
  ].map((offer) => completionOf(offer, range));
}
