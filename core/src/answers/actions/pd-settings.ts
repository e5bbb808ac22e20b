/** Provides the actions on PD's settings and members. */

import { type Message, message, tr } from '../../base/messages/message';
import { holdsSecret } from '../../base/secrets/in-tree';
import { booleanOf } from '../../base/text/tree/scalar';
import { parseGoDuration } from '../../base/units/duration';
import { refusedLabelKeys } from '../../model/description/stores';
import { withSetting } from '../../model/description/with-setting';
import { type Action, type ClusterState, toBeNoted, withEntry } from './action';
import { pdCommand } from './pd-ctl';
import { secretVariable, shellWord } from './shell';

const messages = {
  noCommand: tr('pd-ctl cannot set {key}. Use PD’s HTTP API.'),
  range: tr('PD takes {least} to {most} for {key}.'),
  deprecated: tr('{key} is deprecated, and cannot be changed in a running PD.'),
  own: tr('PD derives {key} from the versions of the stores.'),
  strict: tr(
    'With strictly-match-label, PD would refuse {store} at its next start: its labels are not the location labels.',
  ),
};

/**
 * Returns an action that runs `config set`, or its counterpart for the resource controller. A secret value comes from
 * a shell variable named after `secretName`. Source: tikv/pd server/api/config.go, updateConfig.
 */
export function setPdSetting(key: string, text: string, secretName = key): Action {
  return {
    commands: () => {
      const value = holdsSecret(key, text) ? `"${secretVariable(secretName)}"` : shellWord(text);
      const [section, ...rest] = key.split('.');
      if (section === 'controller')
        return [pdCommand(`resource-manager config controller set ${shellWord(rest.at(-1) ?? '')} ${value}`)];
      const name =
        section === 'replication-mode'
          ? [...new Set([section, ...rest])]
          : [key.replace(/^(?:schedule|replication)\./, '')];
      return [pdCommand(`config set ${name.map(shellWord).join(' ')} ${value}`)];
    },
    apply: (state) => {
      const refusal = refusalOf(state, key, text);
      if (refusal !== undefined) return { refusal };
      const changed = withSetting(state.cluster, key, text);
      if (!changed.ok) return { refusal: changed.problem };
      return {
        state: { ...state, cluster: changed.result, pdSettings: withEntry(state.pdSettings, key, text) },
      };
    },
    undo: ({ pdSettings }) => {
      const old = pdSettings.get(key);
      if (old !== undefined) return [setPdSetting(key, old, `old ${key}`)];
      const show = key.startsWith('controller.')
        ? 'resource-manager config controller show'
        : 'config show all';
      return toBeNoted(key, `pd-ctl ${show}`);
    },
  };
}

/** Matches PD's deprecated settings. Source: tikv/pd, `ScheduleConfig.Deprecated`. */
const deprecated = /^schedule\.(?:disable-.*|store-balance-rate)$/;

const ranges = new Map<string, readonly [least: string, most: string, parse: (text: string) => number]>([
  ['keyspace.check-region-split-interval', ['1ms', '100ms', (text) => parseGoDuration(text) ?? 0]],
  ['pd-server.server-memory-limit', ['0', '0.99', Number]],
]);

function refusalOf({ cluster, topology }: ClusterState, key: string, text: string): Message | undefined {
  // pd-ctl sends these two settings as text, but PD expects a boolean or a list.
  if (/^keyspace\.(?:wait-region-split|pre-alloc)$/.test(key)) return message(messages.noCommand, { key });
  if (deprecated.test(key)) return message(messages.deprecated, { key });
  if (key === 'cluster-version') return message(messages.own, { key });
  const [least, most, parse] = ranges.get(key) ?? [];
  if (least && most && parse && !(parse(text) >= parse(least) && parse(text) <= parse(most)))
    return message(messages.range, { key, least, most });
  if (key !== 'replication.strictly-match-label' || booleanOf(text) !== true) return undefined;
  const odd = cluster.stores.find(
    ({ node, store }) =>
      topology.servers.has(node.id) &&
      refusedLabelKeys(node, store.labels, cluster.levels, cluster.version).length > 0,
  );
  return odd && message(messages.strict, { store: odd.node.id });
}

/** Returns an action that makes the member `name` PD's leader. */
export function transferPdLeader(name: string): Action {
  return {
    commands: () => [pdCommand(`member leader transfer ${shellWord(name)}`)],
    apply: (state) => ({ state }),
    undo: () => [],
  };
}
