/** Draws what fills TiKV's disks, which the *Capacity* tab shows before its remedies. */

import { formatIn, tr } from '#core/base';
import type { SizeResult } from '#core/model';
import { diskContentsText } from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { nextStepTask, taskList } from '../screen/tasks';
import { accountBar } from './bars';

export const diskTitle = tr('What fills the disk of {store}');
const eachDiskTitle = tr('What fills each disk');

/** Returns the account in words. Large other files also get their bar, and the step that finds them. */
export function diskContentsBlock({ diskContents }: SizeResult, view: View): Markup | undefined {
  if (diskContents === undefined) return undefined;
  const { id, language } = view;
  const { disk, otherFiles, next } = diskContents;
  const text = diskContentsText(diskContents, language);
  const title = formatIn(language)(diskContents.isTypical ? eachDiskTitle : diskTitle, {
    store: disk?.address ?? '',
  });
  const details =
    disk && otherFiles === 'large'
      ? html`${accountBar(title, disk, language)}${taskList(
          next.slice(0, 1).map((step) => nextStepTask('files', step, view)),
          { ...view, id: `${id}-files` },
        )}`
      : undefined;
  return html`<div class="disk-contents of-today">${text && html`<p>${prose(text)}</p>`}${details}</div>`;
}
