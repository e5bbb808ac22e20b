/**
 * Finds what keeps PD from moving the leaders off the stores of a stop. Sources: tikv/pd, pkg/schedule/schedulers/evict_leader.go,
 * and `StoreStateFilter` in pkg/schedule/filter/filters.go.
 */

import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import { rejectsLeader } from '../../../engines/placement/filter/store-state';
import { defaultConfig } from '../../../engines/placement/model/config';
import type { Description } from '../../../model/description/describe';
import { type FailureDomain, membersAmong } from '../../../model/description/failures/levels';
import type { Node } from '../../../model/description/nodes';
import { pdCtlOf } from '../../actions/pd-ctl';
import { shellWord } from '../../actions/shell';
import { afterLoss, type Models } from '../../judge/after-loss';
import type { SurvivalModel } from '../../judge/model';
import { nodeNames } from '../machines';
import type { SideStep, StopObstacle } from './obstacle';

const messages = {
  pinned: tr('some leaders cannot move away first'),
  election: tr('Requests to those Regions wait for an election.'),
  granted: tr('grant-leader-scheduler would keep the leaders on {names}'),
  grants: tr('PD cannot evict the leaders of {names}, because grant-leader-scheduler holds them there.'),
};

const causes = {
  rules: tr('The placement rules allow some Regions no other leader.'),
  halted: tr('PD’s halt-scheduling is on, so it moves no leader.'),
  noLimit: tr('PD’s leader-schedule-limit is 0, so it moves no leader.'),
  paused: tr('PD’s evict-leader-scheduler is paused, so it moves no leader.'),
  rejected: tr('The label property reject-leader keeps leaders off the other replicas of some Regions.'),
  evicted: tr('The other replicas of some Regions are on {names}, whose leaders are evicted.'),
};

const cures = {
  halted: tr('Find out who halted the scheduling. If that job has ended, turn it on again before you begin.'),
  noLimit: tr(
    'An import or a restore may have set that limit. If none is running, raise it before you begin.',
  ),
  paused: tr('Resume evict-leader-scheduler before you begin.'),
  rejected: tr(
    'To avoid the election, allow leaders on the stores with {labels} during the work. Afterwards, run the same command with `set` in place of `delete`.',
  ),
  granted: tr('Remove grant-leader-scheduler first, and ask again.'),
};

function byPdCtl(title: Message, command: string): SideStep {
  return { title, commands: (access) => [pdCtlOf(access)(command)] };
}

function pinned(cause: Message, cure?: SideStep): StopObstacle {
  return {
    what: 'leader-moves',
    status: 'warning',
    why: message(messages.pinned),
    harm: paragraph([cause, message(messages.election)]),
    ...(cure && { cure }),
  };
}

/** Returns a setting that keeps PD from moving any leader. */
const frozenLeadersOf = remembered(({ view, source }: Description): StopObstacle | undefined => {
  const { haltScheduling, leaderScheduleLimit } = view.config.schedule;
  const usualLimit = defaultConfig.schedule.leaderScheduleLimit;
  const isPaused = source.cluster.running?.state.pausedSchedulers?.includes('evict-leader-scheduler');
  const rows: [applies: boolean | undefined, cause: Template, cure: Template, command: string][] = [
    [haltScheduling, causes.halted, cures.halted, 'config set halt-scheduling false'],
    [
      leaderScheduleLimit === 0,
      causes.noLimit,
      cures.noLimit,
      `config set leader-schedule-limit ${usualLimit}`,
    ],
    [isPaused, causes.paused, cures.paused, 'scheduler resume evict-leader-scheduler'],
  ];
  const row = rows.find(([applies]) => applies);
  return row && pinned(message(row[1]), byPdCtl(message(row[2]), row[3]));
});

/** Returns the TiKV to which PD gives no leader, and those from which it takes none. */
const heldStoresOf = remembered(({ stores, view }: Description) => {
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  return {
    rejecting: tikv.filter(({ store }) => rejectsLeader(view, store)),
    evicted: tikv.filter(({ store }) => store.pauseLeaderIn || store.evictedAsSlow).map(({ node }) => node),
    granted: tikv.filter(({ store }) => store.pauseLeaderOut).map(({ node }) => node),
  };
});

/** Returns why the leaders cannot all leave the stores of `domain`. */
export function leaderObstacleOf(models: Models, domain: FailureDomain): StopObstacle | undefined {
  if (domain.stores.length === 0) return undefined;
  const [{ described, byRole }] = models;
  const { rejecting, evicted, granted } = heldStoresOf(described);
  const stopped = new Set(domain.stores.map((store) => byRole.stores[store]));
  const held = granted.filter((node) => stopped.has(node));
  if (held.length > 0) {
    const args = { names: nodeNames(held) };
    return {
      what: 'leader-moves',
      status: 'failed',
      why: message(messages.granted, args),
      harm: message(messages.grants, args),
      cure: byPdCtl(message(cures.granted), 'scheduler remove grant-leader-scheduler'),
    };
  }
  const pinsBeside = (barred: readonly Node[]) =>
    models.some((model) => pinsLeaders(model, domain, membersAmong(byRole, barred).stores));
  const frozen = frozenLeadersOf(described);
  if (frozen) return frozen;
  if (pinsBeside([])) return pinned(message(causes.rules));
  if (!pinsBeside([...rejecting.map(({ node }) => node), ...evicted])) return undefined;
  if (pinsBeside(evicted))
    return pinned(
      message(causes.evicted, { names: nodeNames(evicted.filter((node) => !stopped.has(node))) }),
    );
  const labels = described.view.config.labelProperty['reject-leader'] ?? [];
  const rejectedBy = (some: typeof labels) =>
    rejecting.flatMap(({ node, store }) =>
      some.some(({ key, value }) => store.labels.some((own) => own.key === key && own.value === value))
        ? node
        : [],
    );
  const enough = labels.find(
    (label) => !pinsBeside([...rejectedBy(labels.filter((other) => other !== label)), ...evicted]),
  );
  const deleted = enough ? [enough] : labels;
  return pinned(message(causes.rejected), {
    title: message(cures.rejected, { labels: listOf(deleted.map(({ key, value }) => `${key}=${value}`)) }),
    commands: (access) =>
      deleted.map(({ key, value }) =>
        pdCtlOf(access)(`config delete label-property reject-leader ${shellWord(key)} ${shellWord(value)}`),
      ),
  });
}

/** Returns true if a stopped store leads Regions that have no other voter to lead them. The `barred` stores take no leaders. */
function pinsLeaders(model: SurvivalModel, domain: FailureDomain, barred: readonly number[]): boolean {
  const sources = domain.stores.filter((store) => !barred.includes(store));
  const leading = leadingPartsOf(model);
  if (leading !== undefined) {
    if (!leading.some(({ members }) => sources.some((store) => members.has(store)))) return false;
    const unable = new Set([...model.down, ...sources, ...barred]);
    return (
      sum(leading.map(({ placed }) => placed)) === 1 ||
      leading.every(({ members }) => [...members].every((store) => unable.has(store)))
    );
  }
  if (barred.length === 0 || sources.length === 0) return false;
  // A Region whose replicas are all on these stores is one that their loss would destroy.
  const shareOnlyOn = (stores: readonly number[]) => {
    const failed = [{ ...domain, stores: stores.toSorted((a, b) => a - b) }];
    return afterLoss([model], failed, [failed], true).quorums.lost;
  };
  return shareOnlyOn([...barred, ...sources]) > shareOnlyOn(barred);
}

/** Returns the rules whose voters may lead. Undefined if that is all voters. */
const leadingPartsOf = remembered(({ ruleParts }: SurvivalModel) =>
  ruleParts.some(({ rule }) => rule.role === 'follower')
    ? ruleParts.filter(({ rule }) => rule.role === 'leader' || rule.role === 'voter')
    : undefined,
);
