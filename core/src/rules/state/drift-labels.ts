/** Reports a store whose location labels in PD's dump differ from those in the file. */

import { tr } from '../../base/messages/message';
import { setLabels } from '../../edits/label-edits';
import type { Label } from '../../input/cluster/label';
import { locationLabelsOfStore, sameLabels } from '../../input/formats/pd/apply';
import { standingsOf } from '../../model/description/facts';
import { choiceFix, related } from '../messages';
import type { Rule } from '../rule';

export const driftLabels: Rule = {
  code: 'state/drift-labels',
  severity: 'warning',
  title: tr('A store has other labels than the file says'),
  check: function* ({ instances, running, kubernetes }) {
    // On Kubernetes, labels come from the Nodes, and the file has none.
    if (running === undefined || kubernetes !== undefined) return;
    // `running.written` is the cluster without the dumps. Its instances have the same indexes as `instances`.
    if (standingsOf(running.written).storeLabels === 'unknown') return;
    for (const [index, instanceInFile] of running.written.instances.entries()) {
      const instance = instances[index];
      const store = instance === undefined ? undefined : running.storeOf.get(instance);
      if (store?.labels === undefined || store.state === 'Tombstone') continue;
      const labelsInPd = locationLabelsOfStore(store);
      if (sameLabels(instanceInFile.labels, labelsInPd)) continue;
      const differing = instanceInFile.labels.find(
        (label) => !labelsInPd.some((other) => isSameLabel(label, other)),
      );
      yield {
        at: differing?.valueAt ?? instanceInFile.head,
        template: tr(
          'PD has the labels {now} for {id}, but the file says {written}. PD’s labels apply until the store restarts with those of the file.',
        ),
        args: {
          id: instanceInFile.id,
          now: labelsText(labelsInPd),
          written: labelsText(instanceInFile.labels),
        },
        // An edit that only sets labels cannot end the finding if the file has a key that PD lacks.
        fixes: instanceInFile.labels.every(({ key }) => labelsInPd.some((other) => other.key === key))
          ? choiceFix(
              tr('Write the labels that PD has: {now}'),
              { now: labelsText(labelsInPd) },
              setLabels(instanceInFile, Object.fromEntries(labelsInPd.map(({ key, value }) => [key, value]))),
            )
          : [],
        related: [
          related(
            labelsInPd.find((label) => !instanceInFile.labels.some((other) => isSameLabel(label, other)))
              ?.valueAt ?? store.at,
            tr('Store {id} of PD.'),
            { id: store.id },
          ),
        ],
      };
    }
  },
};

function isSameLabel(one: Label, other: Label): boolean {
  return one.key === other.key && one.value === other.value;
}

function labelsText(labels: readonly Label[]): string {
  return labels.length === 0 ? '–' : labels.map(({ key, value }) => `${key}=${value}`).join(', ');
}
