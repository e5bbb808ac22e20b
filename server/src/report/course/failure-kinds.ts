import { type Language, type Template, tr, translate } from '#core/base';
import { failureWords } from '#core/simulator';
import type { FailureKind } from '../../protocol/failure-menu';

const texts: Readonly<Record<(typeof failureWords)[number], readonly [label: Template, detail: Template]>> = {
  crash: [tr('Crash'), tr('the processes end, and their disks are lost')],
  power: [tr('Power cut'), tr('the machines fall silent, and their disks stay')],
  hang: [tr('Hang'), tr('pings are answered, requests are not')],
  pause: [tr('Paused process'), tr('as after SIGSTOP, or in a suspended virtual machine')],
  partition: [tr('Network partition'), tr('cut off from the rest of the cluster')],
  'slow-disk': [tr('Slow disk'), tr('the disks work, but very slowly')],
  'full-disk': [tr('Full disk'), tr('something else takes all free space')],
};

/** Returns the values of `--how` with their display names, the default first. */
export function failureKinds(language: Language): FailureKind[] {
  return failureWords.map((how) => {
    const [label, detail] = texts[how];
    return {
      how,
      label: translate(label, language),
      detail: translate(detail, language),
      needsStores: how.endsWith('-disk'),
    };
  });
}
