/** The causes of too few or too many leaders on a store. Sources are files of tikv/pd. */

import { remembered } from '../../../../base/collections/remembered';
import { sum } from '../../../../base/collections/sum';
import { filled, message, tr, verbatim } from '../../../../base/messages/message';
import { mib } from '../../../../base/units/factors';
import { printBytes, printDuration } from '../../../../base/units/print';
import { mysqlCommand } from '../../../actions/mysql';
import { pdCommand } from '../../../actions/pd-ctl';
import { removeScheduler } from '../../../actions/pd-scheduling';
import { shellWord } from '../../../actions/shell';
import { isSlowWithOthers, leaderBindings, mayLead } from '../../../diagnosis/store-state';
import { byObstacle, causeOf, type Proof, type SymptomCause } from '../cause';
import type { EvidenceOf } from '../evidence';
import { figures } from '../fields';

/** An interrupted rolling restart leaves such a scheduler behind. Sources: evict_leader.go and grant_leader.go. */
export function leaderScheduler(type: 'evict-leader' | 'grant-leader'): SymptomCause {
  const name = `${type}-scheduler`;
  const isListed = byObstacle(({ scheduler }, { store }) => scheduler === `${name}-${store.id}`);
  return causeOf({
    id: type,
    name: filled(tr('a forgotten {name}'), { name }),
    needs: ['config'],
    fields: [],
    prove: (evidence, suspect) => {
      const names = evidence.dumped?.schedulerNames;
      const lacksStores = evidence.described.schedulers.withUnknownStores.includes(type);
      return (
        isListed(evidence, suspect) ||
        (type === 'evict-leader' &&
          lacksStores &&
          names?.includes(name) &&
          onlyEvicted(evidence, suspect.store.id)) ||
        // A new PD leader lists no schedulers at all.
        ((lacksStores || names?.length === 0) && 'unseen')
      );
    },
    look: [tr('List the stores of that scheduler.'), `scheduler config ${name}`],
  });
}

const evictionTexts = {
  proof: tr('evict-leader-scheduler runs, and this is the only TiKV without leaders.'),
  cure: tr('If no restart is under way, take this store out of that scheduler.'),
};

/** `scheduler show` names no store. But the scheduler has one, and leaves it without leaders. */
function onlyEvicted(evidence: EvidenceOf<never>, id: number): Proof | false {
  return (
    evidence.tikv.every(
      ({ store }) => evidence.has(store, 'leaderCount') && (store.leaderCount === 0) === (store.id === id),
    ) && {
      text: message(evictionTexts.proof),
      cure: () => evidence.step(message(evictionTexts.cure), removeScheduler(`evict-leader-scheduler-${id}`)),
    }
  );
}

const isSlowNow = byObstacle(
  ({ code, store }, suspect) => code === 'store-slow' && store?.id === suspect.store.id,
);

/** A store stays evicted for a while after its score is 1 again, and no dump shows that. Source: evict_slow_store.go. */
export const slowStore = causeOf({
  id: 'slow-store',
  name: tr('a slow disk (now or recently)'),
  fields: ['slowScore'],
  prove: (evidence, suspect) => {
    const { view } = evidence.described;
    const store = view.store(suspect.store.id);
    return (store && !isSlowWithOthers(view, store) && isSlowNow(evidence, suspect)) || 'unseen';
  },
  look: [tr('Look at the store’s slow score of the last hour in Grafana.')],
});

/** Source: pkg/schedule/filter/filters.go. */
export const rejectLeader = causeOf({
  id: 'reject-leader',
  name: tr('the label property reject-leader'),
  needs: ['config'],
  fields: ['labels'],
  prove: (evidence, { store }) => {
    const label = evidence.described.view.config.labelProperty['reject-leader']?.find(({ key, value }) =>
      store.labels.some((own) => own.key === key && own.value === value),
    );
    return (
      label && {
        text: message(tr('The label property reject-leader keeps leaders away from {key}={value}.'), {
          ...label,
        }),
        cure: () =>
          evidence.step(
            message(tr('If the stores with this label should have leaders, delete the label property.')),
            pdCommand(
              `config delete label-property reject-leader ${shellWord(label.key)} ${shellWord(label.value)}`,
            ),
          ),
      }
    );
  },
});

const leadingStores = remembered(
  ({ up, described }: EvidenceOf<'labels'>) => new Set(up.filter((one) => mayLead(described.rules, one))),
);

const bindingsOf = remembered(({ up, described }: EvidenceOf<'labels'>) =>
  leaderBindings(
    described.classes.map(({ rules }) => rules),
    up,
  ),
);

const leadersByTable =
  'SELECT db_name, table_name, store_id, COUNT(DISTINCT region_id) AS leaders FROM information_schema.tikv_region_status JOIN information_schema.tikv_region_peers USING (region_id) WHERE is_leader = 1 GROUP BY 1, 2, 3 ORDER BY leaders DESC LIMIT 30';

/**
 * Rules that bind only some tables, or leave a Region one possible leader, prove nothing, because a list of stores does not
 * show whose Regions a store holds. Sources: pkg/schedule/checker/rule_checker.go, and tikv/pd#8023.
 */
export const leaderRule = causeOf({
  id: 'leader-rule',
  name: tr('a placement rule for leaders'),
  isHarmless: true,
  needs: ['rules'],
  fields: ['labels', 'leaderCount'],
  prove: (evidence, { store, has }) => {
    const [leading, all] = [leadingStores(evidence), evidence.up.length];
    // The rules explain no more than an even share among the stores that may lead.
    const isEven =
      !evidence.described.dumps.includes('store') ||
      store.leaderCount <= (1.5 * sum(evidence.all(figures.leaders))) / leading.size;
    if (has === 'less' ? !leading.has(store) : leading.has(store) && leading.size < all && isEven)
      return {
        text: message(tr('The placement rules let only {count} of the {all} stores lead.'), {
          count: leading.size,
          all,
        }),
      };
    return (
      bindingsOf(evidence).some(
        ({ leaders, isFixed }) =>
          (isFixed && leaders.has(store)) ||
          (leaders.size < leading.size && leaders.has(store) === (has === 'more')),
      ) && 'unseen'
    );
  },
  look: [
    tr(
      'Check which tables have their leaders on which store. Placement rules bind the leaders of some tables to certain stores, and PD cannot balance those leaders.',
    ),
    ({ tidbAddress }) => mysqlCommand(tidbAddress, leadersByTable),
  ],
});

/** Source: TiDB's documentation, tidb-troubleshooting-map, 5.1.3. */
export const leadersBySize = causeOf({
  id: 'leaders-by-size',
  name: verbatim('leader-schedule-policy = size'),
  isHarmless: true,
  needs: ['config'],
  fields: ['leaderSizeMib'],
  prove: ({ described, up }, { store }) => {
    if (described.view.config.schedule.leaderSchedulePolicy !== 'size') return undefined;
    const ratio = (store.leaderSizeMib * up.length) / sum(up.map(({ leaderSizeMib }) => leaderSizeMib));
    const size = printBytes(store.leaderSizeMib * mib);
    return (
      Math.abs(ratio - 1) < 0.25 && {
        text: message(tr('PD balances the leaders by size, and this store’s {size} are an even share.'), {
          size,
        }),
      }
    );
  },
});

/** PD gives a restarted store its leaders back within minutes. */
export const settlingMs = 10 * 60_000;

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export const justRestarted = causeOf({
  id: 'just-restarted',
  name: tr('a recent restart'),
  isHarmless: true,
  fields: ['uptimeMs', 'regionCount'],
  prove: (_, { store: { uptimeMs, regionCount } }) =>
    uptimeMs < settlingMs &&
    regionCount > 0 && {
      text: message(tr('The store started {time} ago, and leaders return within minutes.'), {
        time: printDuration(uptimeMs),
      }),
    },
});
