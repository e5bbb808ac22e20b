/** Reads and checks `workload.events`: changes of the data or the QPS on known days. */

import { present } from '../../../base/collections/present';
import type { Finding } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import type { MapNode } from '../../../base/text/tree/node';
import { find, firstToken } from '../../../base/text/tree/walk';
import { schemaError } from '../schema/messages';
import { sizeKinds } from './other-sizes';
import { planCodes, type TypedMapReader } from './reader';
import type { WorkloadEvent } from './workload-event';

/** Each search for a peak goes through all events. */
export const maxEvents = 100;

export const eventMessages = {
  noAsOf: tr('Events need `asOf`, the day on which the figures of the plan file were true'),
  noStart: tr('This event has no first day. Add `from`'),
  noChange: tr('This event changes nothing. Add `qps`, or an amount such as `sizeOnDisk`'),
  twoAmounts: tr(
    'An event has one amount of data, but this one has {first} and {second}. Leave out one of them',
  ),
  endsFirst: tr('The event ends on {until}, before it begins on {from}'),
  tooMany: tr(
    'A plan file can have up to {maxEvents} events. Remove those that have passed, or join small ones',
  ),
};

/** Returns the valid events of the section `workload`, and the errors of the others. */
export function readEvents(
  workload: TypedMapReader,
  hasAsOf: boolean,
): { readonly events: readonly WorkloadEvent[]; readonly findings: readonly Finding[] } {
  const read = workload.items('events', (reader, place) => ({
    place,
    event: readEvent(reader, place),
    errors: errorsOf(reader, place),
  }));
  const [key, surplus] = [find(workload.map, 'events')?.key, read[maxEvents]?.place];
  return {
    events: read
      .slice(0, maxEvents)
      .flatMap(({ event, errors }) => (event && errors.length === 0 ? event : [])),
    findings: [
      ...(key && read.length > 0 && !hasAsOf
        ? [schemaError(planCodes.value, key, eventMessages.noAsOf)]
        : []),
      ...read.flatMap(({ errors }) => errors),
      ...(surplus
        ? [schemaError(planCodes.value, firstToken(surplus), eventMessages.tooMany, { maxEvents })]
        : []),
    ],
  };
}

function readEvent(reader: TypedMapReader, place: MapNode): WorkloadEvent | undefined {
  const from = reader.day('from')?.value;
  const [amount] = sizeKinds.flatMap((kind) => {
    const bytes = reader.quantity(kind, 'bytes')?.value.mid;
    return bytes === undefined ? [] : { kind, bytes };
  });
  if (from === undefined) return undefined;
  return present<WorkloadEvent>({
    place,
    name: reader.text('name')?.value,
    from,
    until: reader.day('until')?.value,
    amount,
    addedQps: reader.quantity('qps', 'rate')?.value.mid,
    qpsFactor: reader.factor('qps'),
  });
}

/** Returns the errors of one event. A value that cannot be read has its own error, so only absent keys count here. */
function errorsOf(reader: TypedMapReader, place: MapNode): Finding[] {
  const [first, second] = sizeKinds.flatMap((kind) => find(place, kind)?.key ?? []);
  const [from, until] = [reader.day('from'), reader.day('until')];
  if (find(place, 'from') === undefined)
    return [schemaError(planCodes.value, firstToken(place), eventMessages.noStart)];
  if (first === undefined && find(place, 'qps') === undefined)
    return [schemaError(planCodes.value, firstToken(place), eventMessages.noChange)];
  if (first && second)
    return [
      schemaError(planCodes.value, second, eventMessages.twoAmounts, {
        first: first.text,
        second: second.text,
      }),
    ];
  return from && until && until.value < from.value
    ? [
        schemaError(planCodes.value, until.at, eventMessages.endsFirst, {
          from: from.value,
          until: until.value,
        }),
      ]
    : [];
}
