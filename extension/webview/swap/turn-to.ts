import type { ReportTab } from '../../../server/src/protocol/requests';

/** Opens a tab at its top: of the cluster with the simulation, else of the open one. */
export function turnTo(tab: ReportTab): void {
  const simulated = tab === 'failures' ? document.querySelector('.simulation')?.closest('.cluster') : null;
  const cluster = simulated ?? document.querySelector('.cluster.open:not(#clusters)') ?? document;
  cluster.querySelector<HTMLElement>(`[role=tab][data-tab=${tab}]`)?.click();
}
