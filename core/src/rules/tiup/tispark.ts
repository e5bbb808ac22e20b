import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { hostOf, placeOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  noMaster: tr(
    'TiSpark workers need a master, and TiUP refuses the file. Add “tispark_masters”, or remove the workers.',
  ),
  masters: tr('TiUP takes one TiSpark master only, and refuses the file. Remove this one.'),
  workers: tr(
    '{host} has a TiSpark worker already: Spark takes one on a machine, and TiUP refuses the file. Move this one.',
  ),
  first: tr('The other one is here'),
} as const;

/** Reports violations of TiUP's limits for TiSpark: one master, and one worker on each host. */
export const tispark: Rule = {
  code: 'tiup/tispark',
  severity: 'error',
  title: tr('TiSpark masters and workers that TiUP refuses'),
  check: onTopology(function* ({ instances }) {
    const masters = instances.filter(({ section }) => section.name === 'tispark_masters');
    const workers = instances.filter(({ section }) => section.name === 'tispark_workers');
    const [master, ...extraMasters] = masters;
    const [worker] = workers;
    if (master === undefined) {
      if (worker !== undefined) yield { at: placeOf(worker, 'host'), template: messages.noMaster };
      return;
    }
    for (const extra of extraMasters) {
      const relatedPlaces = [related(placeOf(master, 'host'), messages.first)];
      yield { at: placeOf(extra, 'host'), template: messages.masters, related: relatedPlaces };
    }
    for (const [host, [first, ...extras]] of groupBy(workers, hostOf)) {
      const relatedPlaces = [related(placeOf(first, 'host'), messages.first)];
      for (const extra of extras)
        yield {
          at: placeOf(extra, 'host'),
          template: messages.workers,
          args: { host },
          related: relatedPlaces,
        };
    }
  }),
};
