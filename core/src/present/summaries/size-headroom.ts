/** Builds the sentence on the most data and QPS that a cluster can take, for the terminal and the report. */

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

/** Returns a note with the most data and QPS, each with its limiting resource. Empty if neither is known. */
export function headroomNotes({ data, qps }: Headroom, language: Language): Value[] {
  const format = formatIn(language);
  const part = (limit: HeadroomLimit | null, template: Template, print: (value: number) => string) => {
    if (limit === null) return [];
    const { most, component, resource } = limit;
    const value = print(Number(most.mid.toPrecision(2)));
    const shown = most.high > 1.2 * most.low ? message(messages.about, { value }) : value;
    return format(template, {
      most: shown,
      name: componentNames[component],
      resource: message(resourceNames[resource]),
    });
  };
  const parts = [part(data, messages.data, printBytes), part(qps, messages.qps, printNumber)].flat();
  return parts.length === 0 ? [] : [{ text: format(messages.takes, { limits: joinList(parts, language) }) }];
}
