/**
 * Names the steps during which one failure domain has half of PD's members. Members join and leave one at a time, also
 * if one command names several. Source: etcd accepts one change of its members at a time.
 */

import { type Message, message, tr } from '../../../base/messages/message';
import { printDuration } from '../../../base/units/print';
import type { Instance } from '../../../input/cluster/cluster';
import type { Node } from '../../../model/description/nodes';
import type { Runbook } from '../runbook';
import { crowdedPlace, levelsOfChange, type MidwayLevel } from './places';

const risk = tr(
  'The cluster survives the loss of {place} before and after the change, but not during step {n}. For up to {time}, that loss would leave PD without a majority and stop the service. Members join and leave one at a time, so {count} of PD’s {members} members are there for a while.',
);

/**
 * Returns new members in the order in which they should join: next is the first that gives no domain half of the members.
 * TiUP starts them in the order of its scale-out file. The order of Pods is fixed.
 */
export function inJoiningOrder(runbook: Runbook, joining: readonly Instance[]): readonly Instance[] {
  if (joining.length < 2 || joining[0]?.role !== 'pd' || runbook.described.isKubernetes) return joining;
  const levels = levelsOfChange(runbook);
  const present = runbook.presentInstances(
    runbook.difference.before.instances.filter(({ role }) => role === 'pd'),
  );
  const [ordered, waiting]: [Instance[], Instance[]] = [[], [...joining]];
  while (waiting.length > 0) {
    const crowdedLevels = waiting.map((next) => {
      const ids = [...present, ...ordered, next].map(({ id }) => id);
      return levels.filter(({ placeOf }) => crowdedPlace(ids, placeOf)).length;
    });
    ordered.push(...waiting.splice(crowdedLevels.indexOf(Math.min(...crowdedLevels)), 1));
  }
  return ordered;
}

/** Returns a risk for each such step, for the widest level. */
export function memberRisks(runbook: Runbook, levels: () => readonly MidwayLevel[]): Message[] {
  const { steps, sides, temporaryFlaws } = runbook;
  const pdAmong = (nodes: readonly Node[]) => nodes.flatMap(({ id, role }) => (role === 'pd' ? id : []));
  let members = pdAmong(sides.today.described.nodes);
  return steps.flatMap(({ kind, operations = [] }, index) => {
    const n = index + 1;
    const memberships: string[][] = [];
    for (const { joins, leaves } of operations)
      for (const id of pdAmong([...joins, ...leaves])) {
        members = members.includes(id) ? members.filter((one) => one !== id) : [...members, id];
        memberships.push(members);
      }
    // The state after the step has a risk of its own, if the judge of the states found it.
    const isNamed = temporaryFlaws.some(
      ({ key, from, to }) => /^(?:survive |pd\/)/.test(key) && from <= n && n < to,
    );
    for (const level of memberships.length === 0 || isNamed ? [] : levels())
      for (const ids of memberships) {
        const place = crowdedPlace(ids, level.placeOf);
        if (place === undefined || !level.isSurvivedAtEnds(place.path, 'pd')) continue;
        // The last membership lasts until the next step has changed it.
        const minutes = kind.minutes + (ids === members ? (steps[n]?.kind.minutes ?? 0) : 0);
        const time = printDuration(minutes * 60_000);
        return message(risk, {
          place: level.nameOf(place.path),
          n,
          time,
          members: ids.length,
          count: place.count,
        });
      }
    return [];
  });
}
