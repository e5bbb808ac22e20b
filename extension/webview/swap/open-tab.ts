import { type ReportPlace, tabOf } from '../../../server/src/protocol/report-place';

/**
 * Opens a tab of the report. For a topic, it also opens the fold whose id ends with that topic. The tab *Failures* opens
 * in the cluster that has the simulation. Other tabs open in the current cluster.
 */
export function openReportTab(place: ReportPlace): void {
  const tab = tabOf(place);
  const simulatedCluster =
    tab === 'failures' ? document.querySelector('.simulation')?.closest('.cluster') : null;
  const cluster = simulatedCluster ?? document.querySelector('.cluster.open:not(#clusters)') ?? document;
  cluster.querySelector<HTMLElement>(`[role=tab][data-tab=${tab}]`)?.click();
  const fold = cluster.querySelector(`details[id$="-${tab}-${place}"]`);
  if (!fold) return;
  if (!fold.hasAttribute('open')) fold.querySelector('summary')?.click();
  fold.querySelector(':scope > div')?.scrollIntoView({ block: 'nearest' });
}
