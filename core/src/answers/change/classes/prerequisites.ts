/** Certificates and Secrets that must exist before a server starts with a new value. */

import { type Message, message, type Template } from '../../../base/messages/message';
import type { Need } from '../../../input/schemas/changes/change-class';
import type { Json } from '../../../input/schemas/operator/schema';
import { valueAt } from '../../actions/kubectl-objects';
import type { ManifestChange } from '../difference/manifests';
import type { SettingChange } from '../difference/settings';

const needs: Readonly<Record<Need, Template>> = {
  certificates: {
    en: 'The files that {keys} names are on every node, and both ends of each connection trust the old and the new certificates.',
    'zh-cn': '{keys} 指定的文件已存在于每个节点，且连接双方同时信任新旧证书。',
  },
  'common-names': {
    en: '{keys} has the name in the certificate of every component and tool that connects. Others are locked out.',
    'zh-cn': '{keys} 已包含所有需要连接的组件和工具的证书名称，未包含的将无法连接。',
  },
};

const secrets = {
  v1: {
    en: 'The Secrets {name}-tidb-server-secret and {name}-tidb-client-secret exist, or those that tlsClientSecretName names. A Pod does not start without its Secret. PD mounts the client’s, so it restarts too.',
    'zh-cn':
      'Secret {name}-tidb-server-secret 和 {name}-tidb-client-secret（或 tlsClientSecretName 指定的 Secret）已存在，否则 Pod 无法启动。PD 会挂载客户端证书，因此也会重启。',
  },
  v2: {
    en: 'The Secret {name}-{role}-server-secret exists, or those that security.tls.mysql names. A Pod does not start without its Secret.',
    'zh-cn':
      'Secret {name}-{role}-server-secret（或 security.tls.mysql 指定的 Secret）已存在，否则 Pod 无法启动。',
  },
} satisfies Record<string, Template>;

/** Sources: TiDB Operator v1.6, pkg/manager/member/pd_member_manager.go; v2.0, api/core/v1alpha1/common_types.go. */
const clientTls = [
  [['tidb', 'tlsClient', 'enabled'], secrets.v1],
  [['template', 'spec', 'security', 'tls', 'mysql', 'enabled'], secrets.v2],
] as const;

/** For the step that makes these edits. */
export function prerequisites(
  settings: readonly SettingChange[],
  manifests: readonly ManifestChange[],
): Message[] {
  const files = Object.entries(needs).flatMap(([need, template]) => {
    const keys = new Set(
      settings.flatMap(({ way, key, after }) => (way?.needs === need && after ? key : [])),
    );
    return keys.size === 0 ? [] : message(template, { keys: [...keys].join(', ') });
  });
  const mounted = manifests.flatMap((change) =>
    clientTls
      .filter(([path]) => writtenAt(change, path) === true)
      .map(([, template]) =>
        message(template, { name: change.manifest.name, role: change.sets[0]?.role ?? 'tidb' }),
      ),
  );
  return [...files, ...mounted];
}

/** What a change writes at a path below `spec`, also where it writes a whole map above it. */
function writtenAt({ path, value }: ManifestChange, wanted: readonly string[]): Json | undefined {
  return path.every((key, at) => key === wanted[at]) ? valueAt(value, wanted.slice(path.length)) : undefined;
}
