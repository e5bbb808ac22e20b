import { connectArrowKeys } from './arrow-keys';

/** Lets the tabs, and links to a tab or to the list of the clusters, choose what is shown. */
export function connectTabs(): void {
  const openTab = (tab: Element) => open(tab.getAttribute('aria-controls') ?? '');
  for (const list of document.querySelectorAll('[role=tablist]')) {
    const tabs = [...list.querySelectorAll<HTMLElement>('[role=tab]')];
    connectArrowKeys(tabs, openTab);
    for (const tab of tabs) tab.addEventListener('click', () => openTab(tab));
  }
  // A page in a frame has no address of its own.
  const hasAddress = window === top;
  for (const link of document.querySelectorAll('a[href^="#"]')) {
    link.addEventListener('click', (event) => {
      const hash = link.getAttribute('href') ?? '';
      event.preventDefault();
      event.stopPropagation();
      if (hasAddress) history.pushState(null, '', hash);
      open(hash.slice(1));
      document.querySelector<HTMLElement>('.cluster.open :is([aria-selected=true], .clusters a)')?.focus();
    });
  }
  const first = document.querySelector('.cluster.open .panel.open, #clusters.open')?.id ?? '';
  addEventListener('popstate', () => open(location.hash.slice(1) || first));
  if (hasAddress) open(location.hash.slice(1));
}

/** `id`: of a panel, or of the list of the clusters. */
function open(id: string): void {
  const target = document.getElementById(id);
  const cluster = target?.closest('.cluster');
  if (!target?.matches('.panel, #clusters') || !cluster) return;
  for (const other of document.querySelectorAll('.cluster'))
    other.classList.toggle('open', other === cluster);
  for (const panel of cluster.querySelectorAll('.panel')) panel.classList.toggle('open', panel === target);
  for (const tab of cluster.querySelectorAll<HTMLElement>('[role=tab]')) {
    const isOpen = tab.getAttribute('aria-controls') === id;
    tab.ariaSelected = String(isOpen);
    tab.tabIndex = isOpen ? 0 : -1;
  }
  scrollTo(0, 0);
  document.dispatchEvent(new Event('tabchange'));
}
