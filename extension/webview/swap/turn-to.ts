import type { ReportPlace } from '../../../server/src/protocol/requests';

/**
 * Opens a tab or the bill. *Failures* opens in the cluster with the simulation, and other tabs open in the current
 * cluster.
 */
export function turnTo(place: ReportPlace): void {
  const tab = place === 'bill' ? 'overview' : place;
  const simulated = tab === 'failures' ? document.querySelector('.simulation')?.closest('.cluster') : null;
  const cluster = simulated ?? document.querySelector('.cluster.open:not(#clusters)') ?? document;
  cluster.querySelector<HTMLElement>(`[role=tab][data-tab=${tab}]`)?.click();
  const bill = place === 'bill' ? cluster.querySelector('details[id$="-bill"]') : null;
  bill?.setAttribute('open', '');
  bill?.scrollIntoView({ block: 'nearest' });
}
