/** Lists the tasks of a change in the preferred order. The search deviates from that order if it is unsafe. */

import { groupBy } from '../../base/collections/maps';
import type { Steps } from '../../base/steps';
import type { Instance, Role } from '../../input/cluster/cluster';
import type { Difference } from './difference/difference';
import { isOldKey, onlyDropping } from './difference/old-keys';
import { isPersisted, type SettingChange } from './difference/settings';
import { passingFlaws } from './judge/passing';
import { type Task, writingInOrder } from './judge/search';
import type { StateJudge } from './judge/state';
import { revertedLabels } from './phases/labels';
import { pdSettings, recordPdSettings } from './phases/pd-settings';
import { placement } from './phases/placement';
import { replicationMode } from './phases/replication-mode';
import { leave } from './phases/scale-in';
import { isStore, join } from './phases/scale-out';
import { serverSettings, sharedFields } from './phases/server-settings';
import { tiflash } from './phases/tiflash';
import { tls } from './phases/tls';
import { upgrade } from './phases/upgrade';
import { volumes } from './phases/volumes';
import type { Runbook } from './runbook';
import { needsForce } from './tiup';

/** Writes all steps, and records the flaws that remain in intermediate states. */
export function* writingSteps(book: Runbook, judge: StateJudge): Steps<void> {
  yield* writingInOrder(book, tasksOf(book), judge);
  if (book.refusals.length === 0) book.passing.push(...passingFlaws(book.states, judge));
  recordPdSettings(book, withoutOldPdKeys(book));
  revertedLabels(book);
}

/** Returns the tasks in the preferred order: make room, restart while no data moves, and add nodes before removing any. */
function tasksOf(book: Runbook): Task[] {
  const { state, sides, difference } = book;
  const { added, removed, kept, settings } = difference;
  const [joining = [], leaving = []] = [added, removed].map((all) => all.filter((one) => !isStore(one)));
  const [oldPd = [], oldServers = []] = [true, false].map((isPd) =>
    leaving.filter(({ role }) => (role === 'pd') === isPd),
  );
  // TiDB Operator chooses which Pods to remove, so on Kubernetes all old PD members leave in one step.
  const isDead = ({ id }: Instance) => state.dead.has(id);
  const deadPd = oldPd.filter((one) => (state.cluster.isKubernetes ? oldPd.some(isDead) : isDead(one)));
  const livePd = oldPd.filter((one) => !deadPd.includes(one));
  const replacesPd = joining.some(({ role }) => role === 'pd');
  // Every later TiUP command would fail on a dead machine that still has one of these servers.
  const stranded = oldServers.filter((one) => needsForce(state, one));
  const retiring = [...(replacesPd ? [] : livePd), ...oldServers.filter((one) => !stranded.includes(one))];
  const configuring = (moment: ReturnType<typeof momentOf>) =>
    byRole(kept).flatMap(([role]) => (momentOf(book, role) === moment ? [configure(book, role)] : []));
  const removing = (verb: string, instances: readonly Instance[]) =>
    byRole(instances, ['drainer', 'monitoring']).map(
      ([role, own]): Task => ({
        name: `${verb} ${role}`,
        follows: [`add ${role}`],
        run: () => leave(book, own),
      }),
    );
  // DR auto-sync needs the stores and the rules of both sites.
  const placing =
    sides.wanted.description.requests.drAutoSync === undefined
      ? [replicationMode, placement]
      : [placement, replicationMode];
  const hasNewPdKey = settings.some((one) => one.role === 'pd' && isNewKey(book, one));
  return [
    { name: 'remove dead pd', run: () => leave(book, deadPd) },
    { name: 'volumes', run: volumes },
    { name: 'shared fields', run: sharedFields },
    ...configuring('first'),
    { name: 'old keys of PD', run: dropOldPdKeys },
    { name: 'upgrade', run: upgrade, follows: ['old keys of PD'] },
    ...configuring('upgraded'),
    {
      name: 'PD settings',
      run: () => pdSettings(book, withoutOldPdKeys(book).settings),
      follows: hasNewPdKey ? ['upgrade'] : [],
    },
    ...byRole(joining).map(
      ([role, own]): Task => ({
        name: `add ${role}`,
        run: () => {
          join(book, own);
          // Until the old members have left, one location may hold half of all members.
          if (role === 'pd') leave(book, livePd);
        },
      }),
    ),
    ...removing('force out', stranded),
    {
      name: 'placement',
      run: () => {
        for (const phase of placing) phase(book);
      },
    },
    { name: 'TiFlash', run: tiflash },
    ...configuring('joined'),
    ...removing('remove', retiring),
    { name: 'TLS', follows: ['remove dead pd', 'add pd', 'remove pd'], run: tls },
  ];
}

/**
 * Groups instances by role in file order, with the roles in `last` at the end. Drainer reads from Pump, so it joins
 * and leaves after Pump.
 */
function byRole(instances: readonly Instance[], last: readonly Role[] = ['drainer']) {
  return [...groupBy(instances, ({ role }) => role)].sort(([a], [b]) => last.indexOf(a) - last.indexOf(b));
}

/** Returns true if the change sets a key that the version before the upgrade lacks. */
function isNewKey({ difference: { before, after } }: Runbook, change: SettingChange): boolean {
  return (
    before.version.value !== after.version.value &&
    change.after !== undefined &&
    change.known?.presence(before.version.value) !== 'present'
  );
}

/** Returns the keys that PD persists and that the upgrade removes. The task for PD's other settings skips them. */
function oldPdKeys({ difference }: Runbook): SettingChange[] {
  return difference.settings.filter((one) => isPersisted(one) && isOldKey(difference, one));
}

function withoutOldPdKeys(book: Runbook): Difference {
  const old = oldPdKeys(book);
  return { ...book.difference, settings: book.difference.settings.filter((one) => !old.includes(one)) };
}

function dropOldPdKeys(book: Runbook): void {
  const old = oldPdKeys(book);
  pdSettings(book, old);
  recordPdSettings(book, onlyDropping(book.difference, old, book.state.objects));
}

/** Returns when a role's settings change. A switch to other nodes waits until they join, and new keys for the upgrade. */
function momentOf(book: Runbook, role: Role): 'first' | 'upgraded' | 'joined' {
  const own = book.difference.settings.filter((one) => one.role === role);
  if (own.some(({ key }) => key === 'binlog.enable' || key === 'disaggregated-tiflash')) return 'joined';
  return own.some((one) => isNewKey(book, one)) ? 'upgraded' : 'first';
}

/** Returns the task that configures a role. Its parts drop old keys before an upgrade and add new keys after it. */
function configure(book: Runbook, role: Role): Task {
  const { difference, cluster } = book;
  const own = difference.settings.filter((one) => one.role === role);
  // The second patch of a manifest writes the whole configuration, so the first only drops keys.
  const early = own.filter((one) =>
    cluster.isKubernetes ? isOldKey(difference, one) : !isNewKey(book, one),
  );
  const late = own.filter((one) => !early.includes(one));
  const name = `configure ${role}`;
  const whole = { name, run: () => serverSettings(book, role) };
  if (early.length === 0 || !late.some((one) => isNewKey(book, one))) return whole;
  const first = () =>
    cluster.isKubernetes
      ? onlyDropping(difference, early, book.state.objects)
      : { ...difference, settings: early };
  if (cluster.isKubernetes && first().manifests.length === 0) return whole;
  return {
    ...whole,
    parts: [
      { name, run: () => serverSettings(book, role, first()) },
      {
        name: `new keys of ${role}`,
        follows: ['upgrade', name],
        run: () => serverSettings(book, role, { ...difference, settings: late, fields: [] }),
      },
    ],
  };
}
