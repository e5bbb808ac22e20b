/** The causes that stop PD from moving leaders or Regions. Sources are files of tikv/pd. */

import { sum } from '../../../../base/collections/sum';
import { filled, message, tr, verbatim } from '../../../../base/messages/message';
import { printNumber } from '../../../../base/units/print';
import { pdCommand } from '../../../actions/pd-ctl';
import { setStoreWeight } from '../../../actions/pd-scheduling';
import { byObstacle, causeOf, type SymptomCause } from '../cause';
import type { EvidenceOf } from '../evidence';
import type { StoreWith } from '../fields';

/** Source: pkg/schedule/config/config.go. */
export const halted = causeOf({
  id: 'halted',
  name: verbatim('halt-scheduling'),
  needs: ['config'],
  fields: [],
  prove: byObstacle(({ code }) => code === 'halted'),
});

/** A setting with a time limit is not in `config show all`. Source: server/api/config.go. */
export function hiddenPause(mover: 'balance-leader' | 'balance-region' | 'checker'): SymptomCause {
  return causeOf({
    id: 'hidden-pause',
    name: tr('a temporary pause by BR or TiDB Lightning'),
    fields: [],
    prove: (evidence) => {
      const report = evidence.dumped?.balancerReports?.[mover];
      // A waiting balancer repeats older reasons for ten rounds, so they do not rule out the limit.
      if (report === undefined || (report.status === 'pending' && !report.isAtLimit)) return 'unseen';
      const key = `${mover.replace('balance-', '')}-schedule-limit`;
      return (
        report.isAtLimit &&
        !evidence.obstacles().some(({ code }) => code === `${key}-zero`) && {
          text: message(
            tr('PD says “{summary}”. A temporary setting has lowered {key}, or running operators use it up.'),
            { summary: report.summary, key },
          ),
          cure: () =>
            evidence.step(
              message(
                tr(
                  'If no operator runs, look for a job of BR or TiDB Lightning. The setting expires after that job ends.',
                ),
              ),
              pdCommand('operator show'),
            ),
        }
      );
    },
    look:
      mover === 'checker'
        ? [tr('Ask PD at /pd/api/v1/checker/rule whether its checker is paused.')]
        : [tr('Ask PD why its scheduler moves nothing.'), `scheduler describe ${mover}-scheduler`],
  });
}

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export function balancerOff(kind: 'leader' | 'region'): SymptomCause {
  const name = `balance-${kind}-scheduler`;
  return causeOf({
    id: `balance-${kind}-off`,
    name: filled(tr('a removed or paused {name}'), { name }),
    needs: ['config', 'paused'],
    fields: [],
    prove: byObstacle(({ scheduler }) => scheduler === name),
  });
}

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export function limitZero(kind: 'leader' | 'region' | 'replica'): SymptomCause {
  const key = `${kind}-schedule-limit`;
  return causeOf({
    id: `${kind}-limit-zero`,
    name: verbatim(`${key} = 0`),
    needs: ['config'],
    fields: [],
    prove: byObstacle(({ code }) => code === `${key}-zero`),
  });
}

const weightTexts = {
  leader: [
    tr('a leader weight'),
    tr(
      'The store has a leader weight of {weight}, and the mean of all stores is {mean}. The higher its weight, the more leaders a store gets.',
    ),
  ],
  region: [
    tr('a Region weight'),
    tr(
      'The store has a Region weight of {weight}, and the mean of all stores is {mean}. The higher its weight, the more Regions a store gets.',
    ),
  ],
} as const;

/** Returns the command that changes one weight. It sets both, so if one is unknown, the command only shows them. */
export function weightCommand(
  evidence: EvidenceOf<never>,
  store: StoreWith<never>,
  kind: 'leader' | 'region',
  change: (weight: number) => number,
) {
  if (!evidence.has(store, 'leaderWeight') || !evidence.has(store, 'regionWeight'))
    return pdCommand(`store ${store.id}`);
  const { id, leaderWeight: leader, regionWeight: region } = store;
  return setStoreWeight(
    kind === 'leader' ? `${id} ${change(leader)} ${region}` : `${id} ${leader} ${change(region)}`,
  );
}

/** PD divides each store's score by its weight. Source: pkg/core/store.go. */
export function storeWeight(kind: 'leader' | 'region'): SymptomCause {
  const key = `${kind}Weight` as const;
  const [name, text] = weightTexts[kind];
  const weightOf = (store: StoreWith<typeof key>) => store[key];
  return causeOf({
    id: `${kind}-weight`,
    name,
    fields: [key],
    prove: (evidence, { store, has }) => {
      const [weight, mean] = [store[key], sum(evidence.all(weightOf)) / evidence.up.length];
      if (has === 'less' ? weight >= 0.9 * mean : weight <= 1.1 * mean) return undefined;
      const weighted = weight === 1 ? evidence.up.filter((one) => one[key] !== 1) : [store];
      return {
        text: message(text, { weight, mean: printNumber(mean) }),
        cure: () =>
          evidence.step(
            message(tr('If the weight is no longer wanted, set it back to 1.')),
            ...weighted.map((one) => weightCommand(evidence, one, kind, () => 1)),
          ),
      };
    },
  });
}

/** Source: pkg/schedule/filter/filters.go. */
export const snapshotsStuck = causeOf({
  id: 'snapshots-stuck',
  name: tr('snapshots that do not finish'),
  fields: ['isBusy', 'pendingPeerCount'],
  prove: (evidence, { store: { isBusy, pendingPeerCount: count } }) =>
    (isBusy || count > (evidence.described.view.config.schedule.maxPendingPeerCount || count)) && {
      text: message(tr('The store is busy or behind, with {count} pending peers, so PD sends it nothing.'), {
        count,
      }),
      cure: () => snapshotSteps(evidence),
    },
});

/** Returns the step that shows why snapshots do not finish. */
export function snapshotSteps(evidence: EvidenceOf<never>) {
  return evidence.step(
    message(tr('List PD’s operators, and search the log of this TiKV for their snapshots.')),
    pdCommand('operator show'),
  );
}
