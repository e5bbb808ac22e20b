/** Builds the sentence on the maximum data and QPS that a cluster can take, for the terminal and the report. */

import { formatIn, type Language, message, type Template, tr } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import { printBytes, printNumber } from '../../base/units/print';
import { resourceNames } from '../../model/results/resource';
import type { Headroom, HeadroomLimit } from '../../model/results/size-result';
import { componentNames } from '../../model/sizing/components';
import type { Value } from '../summary';

const messages = {
  takes: tr('The nodes take up to {limits}.'),
  data: tr('{most} of data ({name}’s {resource})'),
  qps: tr('{most} QPS ({name}’s {resource})'),
  about: tr('about {value}'),
};

/** Returns a note with the maximum data and QPS, each with its limiting resource. Empty if neither is known. */
export function headroomNotes({ data, qps }: Headroom, language: Language): Value[] {
  const format = formatIn(language);
  const describeLimit = (
    limit: HeadroomLimit | null,
    template: Template,
    print: (value: number) => string,
  ) => {
    if (limit === null) return [];
    const { most: maximum, component, resource } = limit;
    const value = print(Number(maximum.mid.toPrecision(2)));
    // A maximum whose high estimate exceeds the low one by more than 20 % is marked as approximate.
    const maximumText = maximum.high > 1.2 * maximum.low ? message(messages.about, { value }) : value;
    return format(template, {
      most: maximumText,
      name: componentNames[component],
      resource: message(resourceNames[resource]),
    });
  };
  const limitTexts = [
    describeLimit(data, messages.data, printBytes),
    describeLimit(qps, messages.qps, printNumber),
  ].flat();
  return limitTexts.length === 0
    ? []
    : [{ text: format(messages.takes, { limits: joinList(limitTexts, language) }) }];
}
