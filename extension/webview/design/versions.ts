/** Runs inside the report's page. It renames alternatives, chooses the version that the tabs show, and has the keys of undo and redo. */

import { on, swapEvent } from '../../../server/src/protocol/page-events';
import type { PageMessage } from '../messages';

export function connectVersions(send: (message: PageMessage) => void): void {
  on('click', '[data-version]', ({ dataset: { cluster } }) =>
    send({ type: 'version', cluster, tab: 'failures' }),
  );
  on('click', '[data-try-edit]', (button) => {
    const { cluster, tryEdit = '' } = button.dataset;
    const headline = button.closest('.simulation')?.querySelector('.verdict')?.textContent ?? '';
    document.addEventListener(swapEvent, () => showReplaced(headline), { once: true });
    send({ type: 'version', cluster, tab: 'failures', edit: tryEdit });
  });
  on('change', '.version select', (chooser) => {
    if (!(chooser instanceof HTMLSelectElement)) return;
    send({ type: 'version', cluster: chooser.value === 'proposal' ? chooser.dataset.cluster : undefined });
  });
  // Once the user has chosen an option, a browser ignores the attribute `selected` of a later page.
  document.addEventListener(swapEvent, () => {
    for (const option of document.querySelectorAll<HTMLOptionElement>('.version [selected]'))
      option.selected = true;
  });
  on('input', '.alternative input', (field) => {
    if (!(field instanceof HTMLInputElement)) return;
    const fields = field.closest('[data-part]')?.querySelectorAll('input') ?? [];
    const taken = [...fields].map((other) => (other === field ? '' : other.defaultValue));
    const rule = field.parentElement?.querySelector('[role=alert]')?.textContent ?? '';
    field.setCustomValidity(taken.includes(field.value.trim()) ? rule : '');
  });
  on('change', '.alternative input:valid', (field) => {
    if (!(field instanceof HTMLInputElement) || field.value === field.defaultValue) return;
    const action = { kind: 'rename-alternative', name: field.defaultValue, to: field.value } as const;
    send({ type: 'act', action, cluster: field.dataset.cluster ?? '' });
  });
  on('keydown', 'body', (body, event) => {
    const key = event.key.toLowerCase();
    if (!(event.ctrlKey || event.metaKey) || event.altKey || (key !== 'z' && key !== 'y')) return;
    const direction = key === 'z' && !event.shiftKey ? -1 : 1;
    const button = body.querySelector<HTMLElement>(`.cluster.open .panel.open [data-history="${direction}"]`);
    // A text field has an undo of its own.
    if (button === null || document.activeElement?.matches('input, textarea')) return;
    event.preventDefault();
    // VS Code would otherwise run its own command for the key too.
    event.stopPropagation();
    button.click();
  });
}

/** Names the headline that a tried cure has replaced. The next update removes it, so it is never outdated. */
function showReplaced(headline: string): void {
  const panel = document.querySelector('.cluster.open .panel.open');
  const line = panel?.querySelector<HTMLElement>('.proposed small');
  if (!line?.lastElementChild || panel?.querySelector('.verdict')?.textContent === headline) return;
  line.lastElementChild.textContent = headline;
  line.hidden = false;
}
