/** Provides the actions on the labels that PD keeps for a store. */

import { atLeast } from '../../base/facts/versions';
import type { StoreLabel } from '../../engines/placement/model/store';
import { withFigures } from '../../model/description/with-stores';
import type { Action, ClusterAccess, ClusterState } from './action';
import { pdCommand, type StoreHandle, storeIdsWord } from './pd-ctl';
import { shellWord } from './shell';

/** A store together with the id of its node, which may differ from the store's address in PD. */
export interface NodeStore extends StoreHandle {
  readonly node: string;
}

function labelsOf({ described }: ClusterState, id: string): readonly StoreLabel[] {
  return described.stores.find(({ node }) => node.id === id)?.store.labels ?? [];
}

/**
 * Returns the state after stores have reported their labels at startup. PD merges the reported labels into the
 * existing labels and deletes none. Source: tikv/pd pkg/core/store.go, MergeLabels.
 */
export function withReportedLabels(
  state: ClusterState,
  reported: ReadonlyMap<string, readonly StoreLabel[]>,
): ClusterState {
  const described = withFigures(state.described, ({ node, store }) => {
    const labels = new Map(
      [...store.labels, ...(reported.get(node.id) ?? [])].map((label) => [label.key.toLowerCase(), label]),
    );
    return reported.has(node.id) ? { labels: [...labels.values()] } : {};
  });
  return { ...state, described };
}

function labelCommand(access: ClusterAccess, store: StoreHandle, args: readonly string[]): string {
  return pdCommand(`store label ${storeIdsWord(access, [store])} ${args.map(shellWord).join(' ')}`);
}

/** Returns an action that sets one label, and keeps the others. */
export function setLabel(store: NodeStore, label: StoreLabel): Action {
  return {
    commands: (access) => [labelCommand(access, store, [label.key, label.value])],
    apply: (state) => ({ state: withReportedLabels(state, new Map([[store.node, [label]]])) }),
    undo: (before) => {
      const labels = labelsOf(before, store.node);
      const old = labels.find(({ key }) => key === label.key);
      return [old === undefined ? deleteLabel(store, label.key, labels) : setLabel(store, old)];
    },
  };
}

/**
 * Returns an action that deletes one label. Before v6.5, pd-ctl can only replace all labels, so the command sets
 * `remainingLabels` instead. An unknown version counts as recent.
 */
export function deleteLabel(store: NodeStore, key: string, remainingLabels: readonly StoreLabel[]): Action {
  return {
    commands: (access) => {
      const hasDeleteFlag = access.version === '' || atLeast(access.version, 'v6.5.0');
      const args = hasDeleteFlag
        ? [key, '--delete']
        : [...remainingLabels.flatMap((label) => [label.key, label.value]), '--force'];
      return [labelCommand(access, store, args)];
    },
    apply: (state) => {
      const labels = labelsOf(state, store.node).filter((label) => label.key !== key);
      const described = withFigures(state.described, ({ node }) =>
        node.id === store.node ? { labels } : {},
      );
      return { state: { ...state, described } };
    },
    undo: (before) =>
      labelsOf(before, store.node)
        .filter((label) => label.key === key)
        .map((label) => setLabel(store, label)),
  };
}
