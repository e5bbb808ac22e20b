import { tr } from '../../base/messages/message';
import type { Label } from '../../input/cluster/label';
import { placeLabels, sameLabels } from '../../input/formats/pd/apply';
import { standingsOf } from '../../model/description/facts';
import { related } from '../messages';
import type { Rule } from '../rule';

export const driftLabels: Rule = {
  code: 'state/drift-labels',
  severity: 'warning',
  title: tr('A store has other labels than the file says'),
  check: function* ({ instances, running, kubernetes }) {
    // On Kubernetes, labels come from the Nodes, and the file has none.
    if (running === undefined || kubernetes !== undefined) return;
    if (standingsOf(running.written).storeLabels === 'unknown') return;
    for (const [index, written] of running.written.instances.entries()) {
      const instance = instances[index];
      const store = instance === undefined ? undefined : running.storeOf.get(instance);
      if (store === undefined || store.state === 'Tombstone') continue;
      const now = placeLabels(store);
      if (sameLabels(written.labels, now)) continue;
      const differing = written.labels.find((label) => !now.some((other) => isSame(label, other)));
      yield {
        at: differing?.valueAt ?? written.head,
        template: tr(
          'PD knows {id} by {now}, the file says {written}: PD’s labels count until the store is restarted with the file’s.',
        ),
        args: { id: written.id, now: shown(now), written: shown(written.labels) },
        related: [
          related(
            now.find((label) => !written.labels.some((other) => isSame(label, other)))?.valueAt ?? store.at,
            tr('Store {id} of PD.'),
            { id: store.id },
          ),
        ],
      };
    }
  },
};

function isSame(one: Label, other: Label): boolean {
  return one.key === other.key && one.value === other.value;
}

function shown(labels: readonly Label[]): string {
  return labels.length === 0 ? '–' : labels.map(({ key, value }) => `${key}=${value}`).join(', ');
}
