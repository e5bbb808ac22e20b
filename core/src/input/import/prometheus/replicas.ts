/** Series that come more than once, because several Prometheus servers or jobs scrape one instance. */

import { groupBy } from '../../../base/collections/maps';
import { coresMetric } from './machines';
import { messages } from './messages';
import type { Asking } from './query';
import type { Survey } from './survey';

/** Adds the labels that tell the copies of a series apart to those that `survey` ignores. */
export function* findReplicas(survey: Survey): Asking<void> {
  const found = new Set<string>();
  // An instance has one series of these metrics, so each further one is a copy.
  for (const metric of Object.values(coresMetric)) {
    const all = yield { query: survey.select(metric), time: survey.now };
    for (const [first, ...copies] of groupBy(all, ({ labels }) => labels.instance).values()) {
      for (const { labels } of copies) {
        for (const name of Object.keys({ ...first.labels, ...labels }))
          if (labels[name] !== first.labels[name]) found.add(name);
      }
    }
  }
  // A name from a reply goes into a query.
  const unusual = [...found].filter((name) => /^[a-z_]\w*$/i.test(name) && !survey.replicaLabels.has(name));
  for (const name of unusual) survey.replicaLabels.add(name);
  if (unusual.length > 0) survey.warn(messages.copies, { labels: unusual.join(', ') });
}
