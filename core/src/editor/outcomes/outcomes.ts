import { majority } from '../../base/facts/majority';
import { roleName } from '../../base/facts/roles';
import { type Format, formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { printBytes, printDuration, printNumber, printShare } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { isDownState } from '../../input/cluster/shown';
import { idsIn } from '../../model/results/absences';
import { bucketPath } from '../../model/results/bucket';
import { diskFill, isInS3 } from '../../model/results/disk-fill';
import { markOf } from '../../model/results/outcome';
import type { SimulateResult } from '../../model/results/results';
import type { SimulatedStore } from '../../model/results/simulation/store-result';
import { tiflashNodes } from '../../present/summaries/simulate/tiflash';
import { absenceOutcome } from './absence-outcome';
import { writeMark } from './write-marks';

export type OutcomeState = 'failed' | 'filling' | 'full' | 'grows' | 'same';

/** The outcome of a simulation for one process, in a few words for its line in the file. */
export interface Outcome {
  readonly id: string;
  readonly state: OutcomeState;
  /** Parts separated by ` · `, the most important first. Empty if there is nothing to report. */
  readonly text: string;
  readonly detail: string;
}

const messages = {
  down: tr('✕ down'),
  real: tr('✕ down in the real cluster'),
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
  store: tr(
    'leaders {leadersBefore} → {leadersAfter}, peers {peersBefore} → {peersAfter}, {usedBefore} → {usedAfter} of {capacity}',
  ),
  shrinks: tr('↓ disk {before} → {after}'),
  lessData: tr('↓ {data} times the data'),
  noLeaders: tr('↓ no leaders'),
  downOf: tr('✕ down · {left} of {count} {role} left'),
  perhaps: tr('? may be down too · location unknown'),
  noMajority: tr('✕ PD has no majority · {left} of {count} left'),
  connections: tr('↑ connections {before} → {after}'),
  noBucket: tr('▲ loses S3'),
  serves: tr('keeps serving'),
};

/** The texts for a companion whose nodes are all down. */
const lastCompanions = {
  ticdc: tr('✕ down · changefeeds stop'),
  monitoring: tr('✕ down · no metrics or alerts'),
  alertmanager: tr('✕ down · no alerts'),
};

/** The disk fill, as a fraction, above which a store's line shows the verdict's warning about the repair. */
const nearlyFull = 0.75;

/** The fraction of its peers that a store must keep to count as unchanged. */
const nearlyAll = 0.95;

const endMs = Number.POSITIVE_INFINITY;

/** Returns one outcome for each instance, in the same order. */
export function outcomesOf(
  result: SimulateResult,
  instances: readonly Instance[],
  language: Language,
): Outcome[] {
  const stores = new Map(result.stores.map((store) => [store.address, store]));
  const failed = idsIn(result.absences, 'failed', endMs);
  const format = formatIn(language);
  // The simulation may end before PD notices that a store is down.
  const isDown = ({ address, after }: SimulatedStore) =>
    failed.has(address) || after.state === 'Down' || after.state === 'Disconnected';
  const mostOffline = Math.max(0, ...result.stores.filter(isDown).map(({ noQuorum = 0 }) => noQuorum));
  const downMark = ({ role, before, noQuorum = 0 }: SimulatedStore) => {
    if (isDownState(before.state)) return format(messages.real);
    if (role !== 'tikv') {
      const all = result.stores.filter((one) => one.role === role);
      const left = all.filter((one) => !isDown(one)).length;
      return format(messages.downOf, { left, count: all.length, role: format(tiflashNodes[role]) });
    }
    // If some store has only Regions without a quorum, only such stores mention the quorum, so that they stand out.
    if (noQuorum === 1) return format(messages.allOffline);
    return format(noQuorum > 0 && mostOffline < 1 ? messages.someOffline : messages.down);
  };
  const losesBucket = result.absences.some(({ id }) => id === bucketPath);
  const serverOutcome = serverOutcomes(instances, result, format);
  return instances.map((instance): Outcome => {
    const { id } = instance;
    const store = stores.get(id);
    const past = absenceOutcome(
      result.absences.filter((absence) => absence.id === id),
      language,
    );
    if (store === undefined)
      return past === undefined ? serverOutcome(instance) : { id, ...past, detail: past.text };
    const isKnown = result.lowSpaceRatio !== undefined && !isInS3(store);
    const state = isKnown ? stateOf(store, markOf(result, 'repair') !== undefined) : stateWithoutDisks(store);
    const args = { ...argumentsOf(store), mark: state === 'filling' ? '▲' : '↑' };
    const detail = isKnown ? format(messages.store, args) : '';
    if (past !== undefined && (past.state === 'failed' || state === 'failed')) {
      const text = state === 'failed' ? `${past.text} · ${store.after.state}` : past.text;
      return { id, state: past.state, text, detail };
    }
    if (isDown(store)) {
      const text = downMark(store);
      return { id, state: 'failed', text, detail: detail || text };
    }
    if (losesBucket && isInS3(store) && past === undefined) {
      const text = format(messages.noBucket);
      return { id, state: 'filling', text, detail: result.tiflash?.notes[0] ?? text };
    }
    const written = state === 'failed' ? undefined : writeMark(result, store, language);
    if (written !== undefined) {
      const isFirst = written.state === 'full' || written.state === 'filling';
      const parts = isFirst ? [written.text, past?.text] : [past?.text, written.text];
      return {
        id,
        state: (isFirst ? written : (past ?? written)).state,
        text: parts.filter(Boolean).join(' · '),
        detail,
      };
    }
    const change = format(isKnown ? templateOf(store, state) : templateWithoutDisks(store, state), args);
    const text = [past?.text ?? '', change].filter((part) => part !== '').join(' · ');
    return { id, state: past?.state === 'filling' && state !== 'full' ? 'filling' : state, text, detail };
  });
}

/**
 * Returns a function that gives the outcome of an instance that is not a store. A survivor shows its worst moment:
 * for PD a lost majority, and for TiDB and TiProxy the largest share of the connections.
 */
function serverOutcomes(
  instances: readonly Instance[],
  { absences, perhapsFailed, companions }: SimulateResult,
  format: Format,
): (instance: Instance) => Outcome {
  const stated = (id: string, state: OutcomeState, text: string): Outcome => {
    return { id, state, text, detail: text === '' ? format(messages.serves) : text };
  };
  const perhaps = new Set(perhapsFailed);
  const at = (tMs: number) => ({
    failed: idsIn(absences, 'failed', tMs),
    outside: idsIn(absences, 'outside', tMs),
  });
  const joining = new Set(absences.flatMap(({ id, why }) => (why === 'notJoined' ? [id] : [])));
  const end = at(endMs);
  const times = [...new Set(absences.map(({ fromMs }) => fromMs))].map(at);
  return ({ id, role }) => {
    const all = instances.filter((each) => each.role === role);
    const countAt = ({ failed, outside }: typeof end) => {
      const members = all.filter((each) => !outside.has(each.id));
      return { count: members.length, left: members.filter((each) => !failed.has(each.id)).length };
    };
    const name = ['pd', 'tidb', 'tiproxy', 'ticdc'].includes(role) ? roleName(role) : undefined;
    const companion = companions?.find((one) => one.role === role);
    if (companion?.takeOver.includes(id))
      return { id, state: 'grows', text: format(messages.takesOver), detail: companion.sentence };
    if (end.failed.has(id)) {
      if (companion !== undefined && countAt(end).left === 0)
        return {
          id,
          state: 'failed',
          text: format(lastCompanions[companion.role]),
          detail: companion.sentence,
        };
      return stated(
        id,
        'failed',
        name === undefined ? format(messages.down) : format(messages.downOf, { ...countAt(end), role: name }),
      );
    }
    if (perhaps.has(id)) return stated(id, 'filling', format(messages.perhaps));
    const counts = times.map(countAt);
    const minority = counts.find(({ left, count }) => left < majority(count));
    if (role === 'pd' && minority !== undefined)
      return stated(id, 'full', format(messages.noMajority, minority));
    const before = all.filter((each) => !joining.has(each.id)).length;
    const fewest = Math.min(...counts.map(({ left }) => left));
    if ((role === 'tidb' || role === 'tiproxy') && fewest < before) {
      const args = { before: printShare(1 / before), after: printShare(1 / fewest) };
      return stated(id, 'grows', format(messages.connections, args));
    }
    return stated(id, 'same', '');
  };
}

function stateOf(store: SimulatedStore, lacksRoom: boolean): OutcomeState {
  const { before, after, fullAtMs } = store;
  if (after.state !== 'Up') return 'failed';
  if (fullAtMs !== null) return 'full';
  if (after.peers <= before.peers) return 'same';
  return lacksRoom && diskFill(store, 'after') > nearlyFull ? 'filling' : 'grows';
}

/** Returns the state from peer counts only. It is used if the amount of data is assumed, so disk figures would mislead. */
function stateWithoutDisks({ before, after }: SimulatedStore): OutcomeState {
  if (after.state !== 'Up') return 'failed';
  return after.peers > before.peers ? 'grows' : 'same';
}

function templateWithoutDisks({ before, after }: SimulatedStore, state: OutcomeState): Template {
  if (state === 'failed') return messages.inState;
  if (before.peers === 0) return messages.same;
  if (state === 'grows') return messages.moreData;
  if (after.peers < before.peers * nearlyAll) return messages.lessData;
  if (after.leaders === 0 && before.leaders > 0) return messages.noLeaders;
  return after.leaders > before.leaders * 1.05 ? messages.moreLeaders : messages.same;
}

function templateOf(store: SimulatedStore, state: OutcomeState): Template {
  const leads = store.after.leaders > store.before.leaders;
  switch (state) {
    case 'failed':
      return messages.inState;
    case 'full':
      return messages.full;
    case 'filling':
    case 'grows':
      return leads ? messages.growsAndLeads : messages.grows;
    case 'same':
      if (store.after.peers < store.before.peers * nearlyAll) return messages.shrinks;
      if (store.after.leaders === 0 && store.before.leaders > 0) return messages.noLeaders;
      return leads ? messages.leads : messages.same;
  }
}

function argumentsOf(store: SimulatedStore) {
  const { before, after, fullAtMs } = store;
  const count = (value: number) => printNumber(Math.round(value));
  return {
    state: after.state,
    before: printShare(diskFill(store, 'before')),
    after: printShare(diskFill(store, 'after')),
    time: fullAtMs === null ? '' : printDuration(fullAtMs),
    leaders: count(after.leaders - before.leaders),
    peers: count(after.peers - before.peers),
    data: times(before.usedBytes, after.usedBytes),
    leads: times(before.leaders, after.leaders),
    leadersBefore: count(before.leaders),
    leadersAfter: count(after.leaders),
    peersBefore: count(before.peers),
    peersAfter: count(after.peers),
    usedBefore: printBytes(before.usedBytes),
    usedAfter: printBytes(after.usedBytes),
    capacity: printBytes(store.capacityBytes),
  };
}

function times(before: number, after: number): string {
  return before === 0 ? '∞' : String(Math.round((after / before) * 10) / 10);
}
