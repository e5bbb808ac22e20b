import type { ReportPlace } from '../../../server/src/protocol/requests';

/**
 * Opens a tab of the report. For `bill`, opens the overview and expands its section with the bill. The tab *Failures*
 * opens in the cluster that has the simulation. Other tabs open in the current cluster.
 */
export function openReportTab(target: ReportPlace): void {
  const tab = target === 'bill' ? 'overview' : target;
  const simulatedCluster =
    tab === 'failures' ? document.querySelector('.simulation')?.closest('.cluster') : null;
  const cluster = simulatedCluster ?? document.querySelector('.cluster.open:not(#clusters)') ?? document;
  cluster.querySelector<HTMLElement>(`[role=tab][data-tab=${tab}]`)?.click();
  const bill = target === 'bill' ? cluster.querySelector('details[id$="-bill"]') : null;
  bill?.setAttribute('open', '');
  bill?.scrollIntoView({ block: 'nearest' });
}
