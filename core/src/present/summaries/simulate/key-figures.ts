/** Chooses the large figures of a simulation, which the report, the status bar and the lenses show. */

import { message, tr } from '../../../base/messages/message';
import { printDuration, printShare } from '../../../base/units/print';
import type { SimulateResult } from '../../../model/results/results';
import type { KeyFigure } from '../../key-figure';
import { maxFigures, simulateFigures } from './figures';

const messages = {
  offline: tr('Data offline'),
  endless: tr('until you act'),
  lasts: tr('for {time}'),
};

/** Returns up to four figures. Those that have failed come first, and the others keep their usual order. */
export function simulateKeyFigures(result: SimulateResult): KeyFigure[] {
  const figures = simulateFigures(result);
  const all = [...offlineFigure(result), ...figures.map(({ large }) => large)];
  const minor = figures.flatMap(({ rank, large }) => (rank === 'detail' ? large : []));
  const urgency = (one: KeyFigure) =>
    one.status === 'failed' ? 0 : one.status && one.status !== 'ok' ? 1 : minor.includes(one) ? 3 : 2;
  const shown = all.toSorted((a, b) => urgency(a) - urgency(b)).slice(0, maxFigures);
  return all
    .filter((one) => shown.includes(one))
    .toSorted((a, b) => Number(b.status === 'failed') - Number(a.status === 'failed'));
}

/** A terminal has this share in its headline, so no statement gives it. */
function offlineFigure({ outage }: SimulateResult): KeyFigure[] {
  if (outage?.what !== 'quorums') return [];
  const { share, fromMs, toMs } = outage;
  const note =
    toMs === null
      ? message(messages.endless)
      : message(messages.lasts, { time: printDuration(toMs - fromMs) });
  return [
    { id: 'offline', label: message(messages.offline), value: printShare(share), note, status: 'failed' },
  ];
}
