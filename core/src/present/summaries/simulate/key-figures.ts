/** Chooses the large figures of a simulation, which the report, the status bar and the lenses show. */

import { message, tr } from '../../../base/messages/message';
import { printDuration, printShare } from '../../../base/units/print';
import type { SimulateResult } from '../../../model/results/results';
import type { KeyFigure } from '../../key-figure';
import { maxFigures, simulateFigures } from './figures';

const messages = {
  offline: tr('Data offline'),
  noQuorum: tr('it has no quorum'),
  lasts: tr('for {time}'),
};

/** Returns up to four figures. Those that have failed come first, and the others keep their usual order. */
export function simulateKeyFigures(result: SimulateResult): KeyFigure[] {
  const figures = simulateFigures(result);
  const all = [...offlineFigure(result), ...figures.map(({ large }) => large)];
  const minor = figures.flatMap(({ rank, large }) => (rank === 'detail' ? large : []));
  const urgency = (one: KeyFigure) =>
    one.status === 'failed' ? 0 : minor.includes(one) ? 3 : one.status && one.status !== 'ok' ? 1 : 2;
  // If transactions notice nothing, TiFlash is the news.
  const place = ({ id, status }: KeyFigure) =>
    status === 'failed' ? 0 : id === 'tiflash' && result.client.longestMs === 0 ? 1 : 2;
  const shown = all.toSorted((a, b) => urgency(a) - urgency(b)).slice(0, maxFigures);
  return all.filter((one) => shown.includes(one)).toSorted((a, b) => place(a) - place(b));
}

/** A terminal has this share in its headline, so no statement gives it. */
function offlineFigure({ outage }: SimulateResult): KeyFigure[] {
  if (outage?.what !== 'quorums') return [];
  const { share, fromMs, toMs } = outage;
  const note =
    toMs === null
      ? message(messages.noQuorum)
      : message(messages.lasts, { time: printDuration(toMs - fromMs) });
  return [
    { id: 'offline', label: message(messages.offline), value: printShare(share), note, status: 'failed' },
  ];
}
