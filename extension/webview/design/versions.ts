/** Runs inside the report's page. It renames alternatives, chooses the version that the tabs show, and has the keys of undo and redo. */

import { on, swapEvent } from '../../../server/src/protocol/page-events';
import type { PageMessage } from '../messages';

export function connectVersions(send: (message: PageMessage) => void): void {
  on('click', '[data-version]', ({ dataset: { cluster } }) =>
    send({ type: 'version', cluster, tab: 'failures' }),
  );
  on('click', '[data-try-edit]', (button) => {
    const { cluster, tryEdit = '' } = button.dataset;
    const before = shownAnswer();
    document.addEventListener(swapEvent, () => showReplaced(before), { once: true });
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

/** Returns the headline and the large figures of the open tab. */
function shownAnswer(): string[] {
  const panel = document.querySelector('.cluster.open .panel.open');
  const figures = [...(panel?.querySelectorAll('[data-figure]') ?? [])].map((figure) =>
    ['dt', '.value'].map((part) => figure.querySelector(part)?.textContent).join(' '),
  );
  return [panel?.querySelector('.verdict')?.textContent ?? '', ...figures];
}

/** Names the headline that a tried cure has replaced, or else the figures. The next update removes that line. */
function showReplaced([headline = '', ...figures]: readonly string[]): void {
  const line = document.querySelector<HTMLElement>('.cluster.open .panel.open .proposed small');
  const now = shownAnswer();
  const replaced = now.includes(headline) ? figures.filter((one) => !now.includes(one)) : [headline];
  if (!line?.lastElementChild || replaced.length === 0) return;
  line.lastElementChild.textContent = replaced.join(' · ');
  line.hidden = false;
}
