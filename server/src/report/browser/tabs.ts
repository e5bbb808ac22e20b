/** This script switches between the tabs of a cluster, and between the clusters of a report. */

import { connectArrowKeys } from '../../protocol/arrow-keys';
import { on, swapEvent } from '../../protocol/page-events';

const firstScreenFold = ':is(.folds, .folds > div) > details';

/** The id of the open panel, or of the cluster list. */
let openId = '';

/** Installs the handlers that switch the visible panel when the user selects a tab or follows a link within the page. */
export function connectTabs(): void {
  const initialId = document.querySelector('.cluster.open .panel.open, #clusters.open')?.id ?? '';
  openId = initialId;
  const openTab = (tab: Element) => navigateTo(tab.getAttribute('aria-controls') ?? '');
  connectArrowKeys('[role=tablist]', '[role=tab]', openTab);
  on('click', '[role=tab]', openTab);
  // The folds of a first screen open in one place, so only one of them is open at a time.
  on('click', `${firstScreenFold} > summary`, closeOtherFolds);
  // A page in a frame has no address bar, so it does not use the history.
  const hasAddressBar = window === top;
  on('click', 'a[href^="#"]', (link, event) => {
    const hash = link.getAttribute('href') ?? '';
    event.preventDefault();
    event.stopPropagation();
    if (hasAddressBar) history.pushState(null, '', hash);
    navigateTo(hash.slice(1));
    document.querySelector<HTMLElement>('.cluster.open :is([aria-selected=true], .clusters a)')?.focus();
  });
  addEventListener('popstate', () => navigateTo(location.hash.slice(1) || initialId));
  // Open the same panel again after an update of the page.
  document.addEventListener(swapEvent, () => showPanel(openId));
  if (hasAddressBar) navigateTo(location.hash.slice(1));
}

function closeOtherFolds({ parentElement: fold }: Element): void {
  for (const other of fold?.closest('.folds')?.querySelectorAll(`${firstScreenFold}[open]`) ?? [])
    if (other !== fold) other.removeAttribute('open');
}

/** Opens a panel, or a fold in its panel. */
function navigateTo(id: string): void {
  const summary = document.getElementById(id)?.querySelector(':scope > summary');
  const panelId = summary?.closest('.panel')?.id ?? id;
  if (!showPanel(panelId)) return;
  openId = panelId;
  scrollTo(0, 0);
  if (summary) {
    closeOtherFolds(summary);
    summary.parentElement?.setAttribute('open', '');
    summary.scrollIntoView();
  }
  document.dispatchEvent(new Event('tabchange'));
}

/** Shows the panel or the cluster list with this id. Returns false if there is none. */
function showPanel(id: string): boolean {
  const target = document.getElementById(id);
  const cluster = target?.closest('.cluster');
  if (!target?.matches('.panel, #clusters') || !cluster) return false;
  for (const other of document.querySelectorAll('.cluster'))
    other.classList.toggle('open', other === cluster);
  for (const panel of cluster.querySelectorAll('.panel')) panel.classList.toggle('open', panel === target);
  for (const tab of cluster.querySelectorAll<HTMLElement>('[role=tab]')) {
    const isOpen = tab.getAttribute('aria-controls') === id;
    tab.ariaSelected = String(isOpen);
    tab.tabIndex = isOpen ? 0 : -1;
  }
  return true;
}
