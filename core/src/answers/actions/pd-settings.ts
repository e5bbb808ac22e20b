/** Provides the actions on PD's settings and members. */

import { type Message, message, tr } from '../../base/messages/message';
import { holdsSecret } from '../../base/secrets/in-tree';
import { booleanOf } from '../../base/text/tree/scalar';
import { parseGoDuration } from '../../base/units/duration';
import { withSetting } from '../../model/description/settings/with-setting';
import { refusedLabelKeys } from '../../model/description/stores';
import { type Action, type ClusterState, lossOfUnknownValue, withEntry } from './action';
import { pdCommand } from './pd-ctl';
import { secretVariable, shellWord } from './shell';

const messages = {
  noCommand: tr('pd-ctl cannot set {key}. Use PD’s HTTP API.'),
  outOfRange: tr('PD takes {least} to {most} for {key}.'),
  deprecated: tr('{key} is deprecated, and cannot be changed in a running PD.'),
  derivedByPd: tr('PD derives {key} from the versions of the stores.'),
  labelsMismatch: tr(
    'With strictly-match-label, PD would refuse {store} at its next start: its labels are not the location labels.',
  ),
};

/**
 * Returns an action that sets the PD setting `key` to `text`. It runs `config set`, or `resource-manager config` for
 * a key below `controller`. A secret value comes from a shell variable named after `secretName`. Source: tikv/pd
 * server/api/config.go, updateConfig.
 */
export function setPdSetting(key: string, text: string, secretName = key): Action {
  return {
    commands: () => {
      const value = holdsSecret(key, text) ? `"${secretVariable(secretName)}"` : shellWord(text);
      const [section, ...rest] = key.split('.');
      if (section === 'controller')
        return [pdCommand(`resource-manager config controller set ${shellWord(rest.at(-1) ?? '')} ${value}`)];
      // pd-ctl spells keys differently: `schedule.x` and `replication.x` become `x`, and `replication-mode.x` becomes
      // the two words `replication-mode x`. No word is repeated, so `replication-mode.replication-mode` becomes one
      // word.
      const keyWords =
        section === 'replication-mode'
          ? [...new Set([section, ...rest])]
          : [key.replace(/^(?:schedule|replication)\./, '')];
      return [pdCommand(`config set ${keyWords.map(shellWord).join(' ')} ${value}`)];
    },
    apply: (state) => {
      const refusal = refusalOf(state, key, text);
      if (refusal !== undefined) return { refusal };
      const changed = withSetting(state.described, key, text);
      if (!changed.ok) return { refusal: changed.problem };
      return {
        state: { ...state, described: changed.result, pdSettings: withEntry(state.pdSettings, key, text) },
      };
    },
    undo: ({ pdSettings }) => {
      const old = pdSettings.get(key);
      if (old !== undefined) return [setPdSetting(key, old, `old ${key}`)];
      const showCommand = key.startsWith('controller.')
        ? 'resource-manager config controller show'
        : 'config show all';
      return lossOfUnknownValue(key, `pd-ctl ${showCommand}`);
    },
  };
}

/** Matches PD's deprecated settings. Source: tikv/pd, `ScheduleConfig.Deprecated`. */
const deprecatedKeys = /^schedule\.(?:disable-.*|store-balance-rate)$/;

/** The bounds that PD checks, by key, each with the parser for its values. */
const ranges = new Map<string, readonly [min: string, max: string, parse: (text: string) => number]>([
  ['keyspace.check-region-split-interval', ['1ms', '100ms', (text) => parseGoDuration(text) ?? 0]],
  ['pd-server.server-memory-limit', ['0', '0.99', Number]],
]);

/** Returns why a setting cannot be changed to `text`, or undefined if it can. */
function refusalOf({ described, topology }: ClusterState, key: string, text: string): Message | undefined {
  // pd-ctl cannot set these two settings, because it sends them as text while PD expects a boolean or a list.
  if (/^keyspace\.(?:wait-region-split|pre-alloc)$/.test(key)) return message(messages.noCommand, { key });
  if (deprecatedKeys.test(key)) return message(messages.deprecated, { key });
  if (key === 'cluster-version') return message(messages.derivedByPd, { key });
  const [min, max, parse] = ranges.get(key) ?? [];
  if (min && max && parse && !(parse(text) >= parse(min) && parse(text) <= parse(max)))
    return message(messages.outOfRange, { key, least: min, most: max });
  if (key !== 'replication.strictly-match-label' || booleanOf(text) !== true) return undefined;
  const mislabelledStore = described.stores.find(
    ({ node, store }) =>
      topology.servers.has(node.id) &&
      refusedLabelKeys(node, store.labels, described.levels, described.version).length > 0,
  );
  return mislabelledStore && message(messages.labelsMismatch, { store: mislabelledStore.node.id });
}

/** Returns an action that makes the member `name` PD's leader. */
export function transferPdLeader(name: string): Action {
  return {
    commands: () => [pdCommand(`member leader transfer ${shellWord(name)}`)],
    apply: (state) => ({ state }),
    undo: () => [],
  };
}

/**
 * Returns an action that sets the leader priority of a member, which has `old` before. PD refuses a name that it does
 * not know. Without a `name`, the action covers each name in the shell variable `NEAR_PD`.
 */
export function setLeaderPriority(name: string | undefined, priority: number, old = 0): Action {
  const commandFor = (word: string) => pdCommand(`member leader_priority ${word} ${priority}`);
  return {
    commands: () => [
      name === undefined
        ? `for name in \${NEAR_PD}; do ${commandFor('"$name"')}; done`
        : commandFor(shellWord(name)),
    ],
    apply: (state) => ({ state }),
    undo: () => (old === priority ? [] : [setLeaderPriority(name, old, priority)]),
  };
}
