/** Reads the history of the used space from a CSV file, as Grafana and spreadsheets save it. */

import { sum } from '../../../../base/collections/sum';
import { message, tr } from '../../../../base/messages/message';
import { daySeconds } from '../../../../base/units/factors';
import { fileName } from '../../schema/order';
import { dailyHistory } from '../daily';
import type { DateOrder, MeasuredHistory, TimeSample } from '../history';
import { keptNotesOf } from './kept-notes';
import { seriesOf } from './series';
import { type HistoryProblem, problemAt, readTimeTable } from './table';
import { namesOtherSpace, namesUsedSpace, type SizeSeries, usedSeriesOf } from './used-series';

const messages = {
  otherSpace: tr(
    'By its name, this file has the capacity or the available space. Export the panel Store size of TiKV-Details, or rename the file if it has the used space.',
  ),
  otherPanel: tr(
    'By its name, this is the panel {panel}. Only Store size and Store used have the used space.',
  ),
  noSizes: tr(
    'No column has the used space. Sizes need a unit in each cell or in the header, as in “Used (GB)”, unless they are bytes. Rows of a table need its CREATE TABLE.',
  ),
  badSize: tr(
    'The size in the column {name} cannot be read. Write it like 1.29 TiB, or leave the cell empty.',
  ),
  truncated: tr('The file seems to break off in this row. Save it again, or delete the row.'),
  noWholeDay: tr('No day has a value in every column, so the total is unknown.'),
};

/** Captures the panel in the name of a file that Grafana has saved. */
const grafanaName = /^(.+?)-data-(?:as-\w+-)?\d/;

/** Returns the history in a file. It refuses a file with an unreadable value, because a wrong total could give a tick. */
export function readHistoryFile(
  path: string,
  text: string,
  order?: DateOrder,
): { readonly ok: true; readonly result: MeasuredHistory } | HistoryProblem {
  const table = readTimeTable(text, order);
  if ('problem' in table) return table;
  const notes = keptNotesOf(table);
  const read = seriesOf(notes ? { ...table, columns: table.columns.slice(0, 1) } : table);
  if ('problem' in read) return read;
  const { times, series, doubts } = read;
  const { added, total } = usedSeriesOf(series);
  if (added.length === 0) return problemAt(undefined, messages.noSizes);
  const bad = series.find((one) => one.badLine !== undefined && added.includes(one));
  if (bad) return problemAt(bad.badLine, messages.badSize, { name: bad.name });
  if (!/[\r\n]$/.test(text) && added.some(endsInPartOfNumber))
    return problemAt(table.lines.at(-1), messages.truncated);
  if (!added.every(({ name }) => namesUsedSpace(name))) {
    if (namesOtherSpace(fileName(path).replace(/capacity[-_ ]?plan|容量规划/i, '')))
      return problemAt(undefined, messages.otherSpace);
    const panel = grafanaName.exec(fileName(path))?.[1];
    if (panel && !/stor(?:ag)?e.size|used/i.test(panel)) doubts.push(message(messages.otherPanel, { panel }));
  }
  const days = dailyHistory(added.map((one) => samplesOf(one, times)));
  const lastDate = days.at(-1)?.date;
  if (lastDate === undefined) return problemAt(undefined, messages.noWholeDay);
  const start = Date.parse(lastDate) / 1000;
  const [from, to] = [
    times.findIndex((time) => time >= start),
    times.findLastIndex((time) => time < start + daySeconds),
  ];
  const newest = added.flatMap((one) => {
    const bytes = one.bytes.subarray(from, to + 1).findLast((value) => value > 0);
    return bytes ? { ...one, bytes } : [];
  });
  // Equal stores pass a rounding step together, so their errors add up. Less than a megabyte does not matter.
  const roundingBytes = Math.round(sum(newest.map((one) => one.roundingBytes)));
  return {
    ok: true,
    result: {
      days: days.map((day) => ({
        ...day,
        ...(roundingBytes >= 1e6 && { roundingBytes }),
        ...notes?.get(day.date),
      })),
      lastBytes: Math.round(sum(newest.map(({ bytes }) => bytes))),
      doubts,
      file: {
        path,
        added: total ? [] : newest.map(({ name }) => name),
        leftOut: series.flatMap((one) => (added.includes(one) || one === total ? [] : one.name)),
      },
    },
  };
}

function* samplesOf({ bytes }: SizeSeries, times: Float64Array): Generator<TimeSample> {
  for (let at = 0; at < times.length; at++) yield [times[at] ?? 0, bytes[at] ?? 0];
}

/** A number that has lost a digit or its unit is at most a tenth of what it was. */
function endsInPartOfNumber({ bytes }: SizeSeries): boolean {
  return (bytes.at(-1) ?? 0) < (bytes.at(-2) ?? 0) / 8;
}
