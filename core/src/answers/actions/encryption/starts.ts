/** Servers must be able to open their data with the configuration that an action leaves, and so with that of a rollback. */

import { message, type Template } from '../../../base/messages/message';
import type { Applied, ClusterState } from '../action';
import type { KeyHolder } from './key-holder';
import { keyAfterStart, keyInUse, type MasterKey, noKey, obstacleToStart } from './master-key';
import { podHolders } from './pod-holders';
import { tiupHolders } from './tiup-holders';

const refusals = {
  'previous-master-key': {
    reason: {
      en: '{node} would not start: its data needs today’s master key, and security.encryption.previous-master-key does not name it.',
      'zh-cn':
        '{node} 将无法启动：其数据需要当前的主密钥，而 security.encryption.previous-master-key 未指定该密钥。',
    },
    instead: {
      en: 'Copy today’s security.encryption.master-key to security.encryption.previous-master-key in the new file.',
      'zh-cn':
        '请在新文件中将当前的 security.encryption.master-key 复制到 security.encryption.previous-master-key。',
    },
  },
  'master-key': {
    reason: {
      en: '{node} would not start without its master key. Data that was once encrypted needs the key also when encryption is off.',
      'zh-cn': '缺少主密钥时 {node} 将无法启动。数据一旦加密过，即使关闭加密也仍需要该密钥。',
    },
    instead: {
      en: 'Keep security.encryption.master-key, and set security.encryption.data-encryption-method to plaintext.',
      'zh-cn':
        '请保留 security.encryption.master-key，并将 security.encryption.data-encryption-method 设为 plaintext。',
    },
  },
  exposed: {
    reason: {
      en: '{node} would not start: it has stored its data keys without a master key, and cannot take one again.',
      'zh-cn': '{node} 将无法启动：其数据密钥已以明文保存，无法再改用主密钥。',
    },
    instead: {
      en: 'Scale out new stores with the key in their own configuration, then scale in the old ones.',
      'zh-cn': '请扩容新的 store 并在其实例配置中指定密钥，再缩容旧 store。',
    },
  },
} satisfies Record<string, { readonly reason: Template; readonly instead: Template }>;

export const noWayBack: Template = {
  en: 'The stores do not start with the old configuration any more: their data keys are stored in another way.',
  'zh-cn': 'store 无法再以原配置启动：其数据密钥的保存方式已改变。',
};

function holdersOf(state: ClusterState): KeyHolder[] {
  return [...tiupHolders(state), ...podHolders(state)];
}

/** The key that the data of each holder needs. */
function neededKeys(state: ClusterState): Map<string, MasterKey> {
  return new Map(
    holdersOf(state).map(({ id, encryption }) => [id, state.masterKeys?.get(id) ?? keyInUse(encryption)]),
  );
}

/**
 * `after`, with the keys that the data needs once the holders for which `restarts` holds have started. It refuses for
 * the others too: a deployer writes their files, and they may restart at any time.
 */
export function started(
  before: ClusterState,
  after: ClusterState,
  restarts: (id: string) => boolean,
): Applied {
  const needed = neededKeys(before);
  const masterKeys = new Map<string, MasterKey>();
  for (const { id, encryption } of holdersOf(after)) {
    const key = needed.get(id) ?? noKey;
    const obstacle = obstacleToStart(encryption, key);
    if (obstacle !== undefined) {
      const { reason, instead } = refusals[obstacle];
      return { refusal: message(reason, { node: id }), instead };
    }
    if (encryption.size > 0 || key.size > 0)
      masterKeys.set(id, restarts(id) || !needed.has(id) ? keyAfterStart(encryption, key) : key);
  }
  return {
    state: masterKeys.size === 0 && after.masterKeys === undefined ? after : { ...after, masterKeys },
  };
}

/**
 * The state nearest to `old` that the servers of `reached` can start with. After encryption has gone on, it keeps the key.
 * After a rotation, it swaps the two keys. It is `old` itself where no key is in the way, and undefined where none helps.
 */
export function withKeysKept(old: ClusterState, reached: ClusterState): ClusterState | undefined {
  const needed = neededKeys(reached);
  const blocked = (state: ClusterState) =>
    holdersOf(state).flatMap((holder) => {
      const key = needed.get(holder.id) ?? noKey;
      const obstacle = obstacleToStart(holder.encryption, key);
      return obstacle === undefined ? [] : [{ holder, key, obstacle }];
    });
  let state: ClusterState | undefined = old;
  for (const { holder, key, obstacle } of blocked(old))
    state = obstacle === 'exposed' ? undefined : state && holder.withKey(state, obstacle, key, reached);
  return state === undefined || state === old || blocked(state).length === 0 ? state : undefined;
}
