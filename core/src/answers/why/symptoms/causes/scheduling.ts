/** The causes that stop PD from moving leaders or Regions. Sources are files of tikv/pd. */

import { sum } from '../../../../base/collections/sum';
import { filled, message, tr, verbatim } from '../../../../base/messages/message';
import { printNumber } from '../../../../base/units/print';
import type { Store } from '../../../../engines/placement/model/store';
import { pdCommand } from '../../../actions/pd-ctl';
import { setStoreWeight } from '../../../actions/pd-scheduling';
import type { Cause } from '../cause';
import { byObstacle } from '../cause';
import type { Evidence } from '../evidence';

/** Source: pkg/schedule/config/config.go. */
export const halted: Cause = {
  id: 'halted',
  name: verbatim('halt-scheduling'),
  needs: ['config'],
  prove: byObstacle(({ code }) => code === 'halted'),
};

/** A setting with a time limit is not in `config show all`. Source: server/api/config.go. */
export function hiddenPause(mover: 'balance-leader' | 'balance-region' | 'checker'): Cause {
  return {
    id: 'hidden-pause',
    name: tr('a temporary pause, as set by BR or TiDB Lightning'),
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
        : [tr('Ask PD why this scheduler moves nothing.'), `scheduler describe ${mover}-scheduler`],
  };
}

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export function balancerOff(kind: 'leader' | 'region'): Cause {
  const name = `balance-${kind}-scheduler`;
  return {
    id: `balance-${kind}-off`,
    name: filled(tr('a removed or paused {name}'), { name }),
    needs: ['config', 'paused'],
    prove: byObstacle(({ scheduler }) => scheduler === name),
  };
}

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export function limitZero(kind: 'leader' | 'region' | 'replica'): Cause {
  const key = `${kind}-schedule-limit`;
  return {
    id: `${kind}-limit-zero`,
    name: verbatim(`${key} = 0`),
    needs: ['config'],
    prove: byObstacle(({ code }) => code === `${key}-zero`),
  };
}

const weightTexts = {
  leader: [tr('a leader weight'), tr('Its leader weight is {weight}, and the mean is {mean}.')],
  region: [tr('a Region weight'), tr('Its Region weight is {weight}, and the mean is {mean}.')],
} as const;

/** PD divides each store's score by its weight. Source: pkg/core/store.go. */
export function storeWeight(kind: 'leader' | 'region'): Cause {
  const key = `${kind}Weight` as const;
  const [name, text] = weightTexts[kind];
  const reset = ({ id, leaderWeight, regionWeight }: Store) =>
    setStoreWeight(kind === 'leader' ? `${id} 1 ${regionWeight}` : `${id} ${leaderWeight} 1`);
  return {
    id: `${kind}-weight`,
    name,
    prove: (evidence, { store, has }) => {
      const [weight, mean] = [store[key], sum(evidence.all(key)) / evidence.up.length];
      if (has === 'less' ? weight >= 0.9 * mean : weight <= 1.1 * mean) return undefined;
      const weighted = weight === 1 ? evidence.up.filter((one) => one[key] !== 1) : [store];
      return {
        text: message(text, { weight, mean: printNumber(mean) }),
        cure: () =>
          evidence.step(
            message(tr('If the weight is no longer wanted, set it back to 1.')),
            ...weighted.map(reset),
          ),
      };
    },
  };
}

/** Source: pkg/schedule/filter/filters.go. */
export const snapshotsStuck: Cause = {
  id: 'snapshots-stuck',
  name: tr('snapshots that do not finish'),
  prove: (evidence, { store: { isBusy, pendingPeerCount: count } }) =>
    (isBusy || count > (evidence.cluster.view.config.schedule.maxPendingPeerCount || count)) && {
      text: message(tr('It is busy or behind, with {count} pending peers, so PD sends it nothing.'), {
        count,
      }),
      cure: () => snapshotSteps(evidence),
    },
};

/** Returns the step that shows why snapshots do not finish. */
export function snapshotSteps(evidence: Evidence) {
  return evidence.step(
    message(tr('List PD’s operators, and search the log of this TiKV for their snapshots.')),
    pdCommand('operator show'),
  );
}
