/**
 * Describes what a simulation did to each instance, in a few words that the editor shows beside the instance. An
 * absence is a period in which a node is down, impaired or outside the cluster.
 */

import { majority } from '../../base/facts/majority';
import { roleName } from '../../base/facts/roles';
import { type Format, formatIn, type Language, type Template, tr } from '../../base/messages/message';
import {
  naturalByteFamily,
  printBytes,
  printDuration,
  printNumber,
  printShare,
} from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { isDownState } from '../../input/cluster/shown';
import { idsIn } from '../../model/results/absences';
import { bucketPath } from '../../model/results/bucket';
import { markOf } from '../../model/results/outcome';
import type { SimulateResult } from '../../model/results/results';
import { diskFill, isInS3 } from '../../model/results/simulation/disk-fill';
import type { SimulatedStore } from '../../model/results/simulation/store-result';
import { tiflashNodeNames } from '../../present/summaries/simulate/tiflash';
import { absenceOutcome } from './absence-outcome';
import { writeEffectOn } from './write-marks';

/**
 * Selects the colour of an outcome. The names describe the disk of a store, but all roles use them: `filling` is a
 * warning, `full` a severe warning, `grows` means more load, and `same` is neutral.
 */
export type OutcomeState = 'failed' | 'filling' | 'full' | 'grows' | 'same';

/** The outcome of a simulation for one process, in a few words for its line in the file. */
export interface Outcome {
  readonly id: string;
  readonly state: OutcomeState;
  /** Parts separated by ` · `, the most important first. Empty if there is nothing to report. */
  readonly text: string;
  /** The text of the hover. */
  readonly detail: string;
}

const messages = {
  down: tr('✕ down'),
  downInRealCluster: tr('✕ down in the real cluster'),
  takesOver: tr('↑ takes over changefeeds'),
  allOffline: tr('✕ down · its Regions have no quorum'),
  someOffline: tr('✕ down · some Regions have no quorum'),
  inState: tr('✕ {state}'),
  full: tr('▲ low space after {time} · {before} → {after}'),
  grows: tr('{mark} disk {before} → {after} · +{peers} peers'),
  growsAndLeads: tr('{mark} disk {before} → {after} · +{peers} peers · +{leaders} leaders'),
  leads: tr('↑ {leaders} leaders'),
  same: tr(''),
  moreData: tr('↑ {data} times the data'),
  moreLeaders: tr('↑ {leads} times the leaders'),
  storeDetail: tr(
    'leaders {leadersBefore} → {leadersAfter}, peers {peersBefore} → {peersAfter}, {usedBefore} → {usedAfter} of {capacity}',
  ),
  shrinks: tr('↓ disk {before} → {after}'),
  lessData: tr('↓ {data} times the data'),
  noLeaders: tr('↓ no leaders'),
  downWithSurvivors: tr('✕ down · {left} of {count} {role} left'),
  possiblyDown: tr('? may be down too · location unknown'),
  noMajority: tr('✕ PD has no majority · {left} of {count} left'),
  connections: tr('↑ connections {before} → {after}'),
  noBucket: tr('▲ loses S3'),
  serves: tr('keeps serving'),
};

/** The text for each companion component, shown if all its nodes are down. */
const allCompanionsDownTexts = {
  ticdc: tr('✕ down · changefeeds stop'),
  monitoring: tr('✕ down · no metrics or alerts'),
  alertmanager: tr('✕ down · no alerts'),
};

/** A store gets a warning if its disk is fuller than this fraction and the verdict warns about the repair. */
const nearlyFull = 0.75;

/** The fraction of its peers that a store must keep to count as unchanged. */
const minUnchangedPeerShare = 0.95;

/** The time that stands for the end of the simulation. */
const endMs = Number.POSITIVE_INFINITY;

/** Returns one outcome for each instance, in the same order. */
export function outcomesOf(
  result: SimulateResult,
  instances: readonly Instance[],
  language: Language,
): Outcome[] {
  const stores = new Map(result.stores.map((store) => [store.address, store]));
  const idsDownAtEnd = idsIn(result.absences, 'failed', endMs);
  const format = formatIn(language);
  // A store that has failed counts as down whatever state PD shows, because the simulation may end before PD notices.
  const isDown = ({ address, after }: SimulatedStore) =>
    idsDownAtEnd.has(address) || after.state === 'Down' || after.state === 'Disconnected';
  // `noQuorum` is the share of a store's Regions that have no quorum.
  const maxNoQuorumShare = Math.max(0, ...result.stores.filter(isDown).map(({ noQuorum = 0 }) => noQuorum));
  const downText = ({ role, before, noQuorum = 0 }: SimulatedStore) => {
    if (isDownState(before.state)) return format(messages.downInRealCluster);
    if (role !== 'tikv') {
      const storesOfRole = result.stores.filter((one) => one.role === role);
      const left = storesOfRole.filter((one) => !isDown(one)).length;
      return format(messages.downWithSurvivors, {
        left,
        count: storesOfRole.length,
        role: format(tiflashNodeNames[role]),
      });
    }
    // If any store gets `allOffline`, the others get plain `down` instead of `someOffline`, so that the worst stores
    // stand out.
    if (noQuorum === 1) return format(messages.allOffline);
    return format(noQuorum > 0 && maxNoQuorumShare < 1 ? messages.someOffline : messages.down);
  };
  const losesBucket = result.absences.some(({ id }) => id === bucketPath);
  const nonStoreOutcome = nonStoreOutcomes(instances, result, format);
  return instances.map((instance): Outcome => {
    const { id } = instance;
    const store = stores.get(id);
    const absence = absenceOutcome(
      result.absences.filter((absence) => absence.id === id),
      language,
    );
    if (store === undefined)
      return absence === undefined ? nonStoreOutcome(instance) : { id, ...absence, detail: absence.text };
    // Disk figures are shown only if the amount of data is known and the store keeps it on its disk.
    const hasDiskFigures = result.lowSpaceRatio !== undefined && !isInS3(store);
    const state = hasDiskFigures
      ? stateOf(store, markOf(result, 'repair') !== undefined)
      : stateWithoutDisks(store);
    const args = { ...messageArgumentsOf(store), mark: state === 'filling' ? '▲' : '↑' };
    const detail = hasDiskFigures ? format(messages.storeDetail, args) : '';
    if (absence !== undefined && (absence.state === 'failed' || state === 'failed')) {
      const text = state === 'failed' ? `${absence.text} · ${store.after.state}` : absence.text;
      return { id, state: absence.state, text, detail };
    }
    if (isDown(store)) {
      const text = downText(store);
      return { id, state: 'failed', text, detail: detail || text };
    }
    if (losesBucket && isInS3(store) && absence === undefined) {
      const text = format(messages.noBucket);
      return { id, state: 'filling', text, detail: result.tiflash?.notes[0] ?? text };
    }
    const writeEffect = state === 'failed' ? undefined : writeEffectOn(result, store, language);
    if (writeEffect !== undefined) {
      const isWriteWarning = writeEffect.state === 'full' || writeEffect.state === 'filling';
      const parts = isWriteWarning ? [writeEffect.text, absence?.text] : [absence?.text, writeEffect.text];
      return {
        id,
        state: (isWriteWarning ? writeEffect : (absence ?? writeEffect)).state,
        text: parts.filter(Boolean).join(' · '),
        detail,
      };
    }
    const change = format(
      hasDiskFigures ? templateOf(store, state) : templateWithoutDisks(store, state),
      args,
    );
    const text = [absence?.text ?? '', change].filter((part) => part !== '').join(' · ');
    return { id, state: absence?.state === 'filling' && state !== 'full' ? 'filling' : state, text, detail };
  });
}

/**
 * Returns a function that gives the outcome of an instance that is not a store. If the instance stays up, the outcome
 * describes its worst moment: for PD, a loss of the majority, and for TiDB or TiProxy, its peak share of the
 * connections.
 */
function nonStoreOutcomes(
  instances: readonly Instance[],
  { absences, perhapsFailed, companions }: SimulateResult,
  format: Format,
): (instance: Instance) => Outcome {
  const toOutcome = (id: string, state: OutcomeState, text: string): Outcome => {
    return { id, state, text, detail: text === '' ? format(messages.serves) : text };
  };
  const possiblyDownIds = new Set(perhapsFailed);
  const absentIdsAt = (tMs: number) => ({
    failed: idsIn(absences, 'failed', tMs),
    outside: idsIn(absences, 'outside', tMs),
  });
  const joining = new Set(absences.flatMap(({ id, why }) => (why === 'notJoined' ? [id] : [])));
  const absentAtEnd = absentIdsAt(endMs);
  const absentAtEachChange = [...new Set(absences.map(({ fromMs }) => fromMs))].map(absentIdsAt);
  return ({ id, role }) => {
    const instancesOfRole = instances.filter((each) => each.role === role);
    // Counts the role's instances that are in the cluster at one moment (`count`), and those of them that are up
    // (`left`).
    const countAt = ({ failed, outside }: typeof absentAtEnd) => {
      const members = instancesOfRole.filter((each) => !outside.has(each.id));
      return { count: members.length, left: members.filter((each) => !failed.has(each.id)).length };
    };
    const displayedRole = ['pd', 'tidb', 'tiproxy', 'ticdc'].includes(role) ? roleName(role) : undefined;
    const companion = companions?.find((one) => one.role === role);
    if (companion?.takeOver.includes(id))
      return { id, state: 'grows', text: format(messages.takesOver), detail: companion.sentence };
    if (absentAtEnd.failed.has(id)) {
      if (companion !== undefined && countAt(absentAtEnd).left === 0)
        return {
          id,
          state: 'failed',
          text: format(allCompanionsDownTexts[companion.role]),
          detail: companion.sentence,
        };
      return toOutcome(
        id,
        'failed',
        displayedRole === undefined
          ? format(messages.down)
          : format(messages.downWithSurvivors, { ...countAt(absentAtEnd), role: displayedRole }),
      );
    }
    if (possiblyDownIds.has(id)) return toOutcome(id, 'filling', format(messages.possiblyDown));
    const counts = absentAtEachChange.map(countAt);
    const countsWithoutMajority = counts.find(({ left, count }) => left < majority(count));
    if (role === 'pd' && countsWithoutMajority !== undefined)
      return toOutcome(id, 'full', format(messages.noMajority, countsWithoutMajority));
    const countBefore = instancesOfRole.filter((each) => !joining.has(each.id)).length;
    const fewestLeft = Math.min(...counts.map(({ left }) => left));
    if ((role === 'tidb' || role === 'tiproxy') && fewestLeft < countBefore) {
      const args = { before: printShare(1 / countBefore), after: printShare(1 / fewestLeft) };
      return toOutcome(id, 'grows', format(messages.connections, args));
    }
    return toOutcome(id, 'same', '');
  };
}

/** Returns the state of a store whose disk figures are known. */
function stateOf(store: SimulatedStore, hasRepairWarning: boolean): OutcomeState {
  const { before, after, fullAtMs } = store;
  if (after.state !== 'Up') return 'failed';
  if (fullAtMs !== null) return 'full';
  if (after.peers <= before.peers) return 'same';
  return hasRepairWarning && diskFill(store, 'after') > nearlyFull ? 'filling' : 'grows';
}

/** Returns the state from peer counts only, for a store without meaningful disk figures. */
function stateWithoutDisks({ before, after }: SimulatedStore): OutcomeState {
  if (after.state !== 'Up') return 'failed';
  return after.peers > before.peers ? 'grows' : 'same';
}

function templateWithoutDisks({ before, after }: SimulatedStore, state: OutcomeState): Template {
  if (state === 'failed') return messages.inState;
  if (before.peers === 0) return messages.same;
  if (state === 'grows') return messages.moreData;
  if (after.peers < before.peers * minUnchangedPeerShare) return messages.lessData;
  if (after.leaders === 0 && before.leaders > 0) return messages.noLeaders;
  // A gain of up to 5 % in leaders is not worth reporting.
  return after.leaders > before.leaders * 1.05 ? messages.moreLeaders : messages.same;
}

function templateOf(store: SimulatedStore, state: OutcomeState): Template {
  const gainsLeaders = store.after.leaders > store.before.leaders;
  switch (state) {
    case 'failed':
      return messages.inState;
    case 'full':
      return messages.full;
    case 'filling':
    case 'grows':
      return gainsLeaders ? messages.growsAndLeads : messages.grows;
    case 'same':
      if (store.after.peers < store.before.peers * minUnchangedPeerShare) return messages.shrinks;
      if (store.after.leaders === 0 && store.before.leaders > 0) return messages.noLeaders;
      return gainsLeaders ? messages.leads : messages.same;
  }
}

function messageArgumentsOf(store: SimulatedStore) {
  const { before, after, fullAtMs } = store;
  const printCount = (value: number) => printNumber(Math.round(value));
  const family = naturalByteFamily(store.capacityBytes);
  return {
    state: after.state,
    before: printShare(diskFill(store, 'before')),
    after: printShare(diskFill(store, 'after')),
    time: fullAtMs === null ? '' : printDuration(fullAtMs),
    leaders: printCount(after.leaders - before.leaders),
    peers: printCount(after.peers - before.peers),
    data: printFactor(before.usedBytes, after.usedBytes),
    leads: printFactor(before.leaders, after.leaders),
    leadersBefore: printCount(before.leaders),
    leadersAfter: printCount(after.leaders),
    peersBefore: printCount(before.peers),
    peersAfter: printCount(after.peers),
    usedBefore: printBytes(before.usedBytes, family),
    usedAfter: printBytes(after.usedBytes, family),
    capacity: printBytes(store.capacityBytes, family),
  };
}

/** Formats the factor by which a number has changed. */
function printFactor(before: number, after: number): string {
  return before === 0 ? '∞' : String(Math.round((after / before) * 10) / 10);
}
