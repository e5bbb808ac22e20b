/** Writes the settings of TiKV that go with a layout. */

import { message, tr } from '../../../base/messages/message';
import { removePair, setPath } from '../../../base/text/edit/edit';
import { asMap, asScalar } from '../../../base/text/tree/walk';
import { setAllShared } from '../../../edits/set-shared';
import { type Instance, isTiKV } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { configEntries, findPath } from '../../../input/formats/keys';
import { raisedTimeoutPlace } from '../../../rules/pd/far-member';
import { settingOf } from '../../../rules/settings';
import type { Proposal } from '../../../workspace/proposal/proposal';
import { descriptionOf } from '../../../workspace/proposal/proposal';
import { farStoreSettings, type NamedLayout } from '../../new/named-layouts';
import { leaderPlacesOf } from '../leader-rules';
import { locationOf, nodesIn, storesOf, zoneLevelOf } from '../locations';
import { changed, type EditStep, inTurn } from '../steps';

const messages = {
  shared: tr('TiKV gets {key}: {value}, as TiDB’s documentation advises for this layout.'),
  far: tr('The far stores get longer election timeouts, so that near stores win elections.'),
};

/** Returns the step that gives all stores the layout's settings. A value that the user has stated stays. */
export function withTikvSettings({ tikvSettings }: NamedLayout): EditStep {
  return (proposal) => {
    const root = asMap(proposal.cluster.root);
    const shared = sharedConfig(proposal.cluster, 'tikv');
    const missing = Object.entries(tikvSettings).filter(([key]) => findPath(shared, key) === undefined);
    const edits = root && missing.length > 0 ? setAllShared(root, { tikv: Object.fromEntries(missing) }) : [];
    const notes = missing.map(([key, value]) => message(messages.shared, { key, value }));
    return changed(proposal, edits.length === 0 ? {} : { edits, notes });
  };
}

/** Returns the ids of the stores that wait longer before they campaign. There are none if all stores do. */
function waitingStores({ cluster }: Proposal): Set<string> {
  const stores = cluster.instances.filter(isTiKV);
  const waiting = stores.filter(raisedTimeoutPlace);
  return new Set(waiting.length < stores.length ? waiting.map(({ id }) => id) : []);
}

/** Returns the domain of a level that the election timeouts mark as far: all its stores wait longer, and no others. */
export function farByTimeouts(proposal: Proposal, level: string): string | undefined {
  const waiting = waitingStores(proposal);
  const stores = storesOf(descriptionOf(proposal));
  const [name] = stores.flatMap((store) => (waiting.has(store.id) ? locationOf(store, [level])[level] : []));
  const isMarked = stores.every(
    (store) => waiting.has(store.id) === (locationOf(store, [level])[level] === name),
  );
  return isMarked ? name : undefined;
}

function farStores(proposal: Proposal): Set<string> {
  const { far } = leaderPlacesOf(proposal);
  const nodes = far ? nodesIn(descriptionOf(proposal), { [far.key]: far.value }) : [];
  return new Set(storesOf({ nodes }).map(({ id }) => id));
}

/**
 * Returns the step that keeps the longer election timeouts with the far city. A store that has become far since `before`
 * gets them. A store loses them if it is no longer far, or if it has only copied them from a store elsewhere.
 */
export function withFarTimeouts(before: Proposal): EditStep {
  return (proposal) => {
    const [wasFar, isFar, waited] = [farStores(before), farStores(proposal), waitingStores(before)];
    if (proposal.cluster.kind !== 'tiup' || isFar.size + waited.size === 0) return changed(proposal, {});
    const described = descriptionOf(proposal);
    const level = zoneLevelOf(described) ?? '';
    const zones = new Map(
      [...descriptionOf(before).nodes, ...described.nodes].map((node) => [
        node.id,
        locationOf(node, [level])[level],
      ]),
    );
    const waitingZones = new Set([...waited].map((id) => zones.get(id)));
    const hasNewFarCity = leaderPlacesOf(before).far?.value !== leaderPlacesOf(proposal).far?.value;
    const idsOf = (isWanted: (store: Instance) => boolean) =>
      new Set(proposal.cluster.instances.filter((one) => isTiKV(one) && isWanted(one)).map(({ id }) => id));
    const statesTimeouts = (store: Instance) =>
      Object.keys(farStoreSettings).some((key) => settingOf(proposal.cluster, store, key)) ||
      // TiKV refuses a minimum below its usual timeout.
      Number(
        asScalar(settingOf(proposal.cluster, store, 'raftstore.raft-election-timeout-ticks')?.value)?.text,
      ) > farStoreSettings['raftstore.raft-min-election-timeout-ticks'];
    const gaining = idsOf((store) => isFar.has(store.id) && !wasFar.has(store.id) && !statesTimeouts(store));
    const losing = idsOf(
      (store) =>
        waited.size > 0 &&
        raisedTimeoutPlace(store) !== undefined &&
        !isFar.has(store.id) &&
        (hasNewFarCity || !waitingZones.has(zones.get(store.id))),
    );
    // Each key is a step of its own, because the edits of two neighbouring keys can overlap.
    const steps = Object.entries(farStoreSettings).map(
      ([key, value]): EditStep =>
        (one) =>
          changed(one, {
            edits: one.cluster.instances.flatMap((store) => {
              const config = asMap(store.config);
              if (config && gaining.has(store.id)) return setPath(config, [key], value);
              const entries = config && losing.has(store.id) ? configEntries(config) : [];
              return entries.flatMap((entry) => (entry.key === key ? removePair(entry.map, entry.pair) : []));
            }),
          }),
    );
    return inTurn(...steps, (one) =>
      changed(one, { notes: gaining.size > 0 ? [message(messages.far)] : [] }),
    )(proposal);
  };
}
