/** Draws what fills TiKV's disks, if other files take much of them. */

import { formatIn, type Language, tr } from '#core/base';
import type { SizeResult } from '#core/model';
import type { Markup } from '../markup';
import { accountBar } from './bars';

export const diskTitle = tr('What fills the disk of {store}');
const eachDiskTitle = tr('What fills each disk');

/** Returns the bar of the fullest disk, or undefined unless its other files are large. */
export function otherFilesBar({ diskContents }: SizeResult, language: Language): Markup | undefined {
  const { disk, otherFiles, isTypical } = diskContents ?? {};
  if (!disk || otherFiles !== 'large') return undefined;
  const title = formatIn(language)(isTypical ? eachDiskTitle : diskTitle, { store: disk.address ?? '' });
  return accountBar(title, disk, language);
}
