/** TLS between the components. A node with it and one without cannot talk, so all switch at once. */

import { message, type Template } from '../../../base/messages/message';
import { switchTls, tlsField } from '../../actions/tiup-tls';
import type { FieldChange } from '../difference/tiup-fields';
import { allHealthy, type Phase, type RefusalKind, type StepKind } from '../runbook';
import { leave } from './scale-in';
import { join } from './scale-out';

const enabling: StepKind = {
  title: { en: 'Switch TLS on; the whole cluster restarts', 'zh-cn': '开启 TLS，整个集群将重启' },
  before: [
    allHealthy,
    {
      en: 'A maintenance window has begun, and the applications have stopped.',
      'zh-cn': '已进入维护窗口，业务已停止。',
    },
    {
      en: 'Backups, changefeeds and your own tools are ready for the new scheme of PD’s address. With TLS they need the client certificate that tiup cluster display names.',
      'zh-cn':
        '备份任务、changefeed 及自有工具已准备好改用 PD 地址的新协议。开启 TLS 后，它们需要 tiup cluster display 列出的客户端证书。',
    },
  ],
  waitFor: { en: 'All nodes are Up again.', 'zh-cn': '所有节点重新变为 Up。' },
  ifSkipped: {
    en: 'TLS stays as it is: tiup cluster edit-config cannot change enable_tls.',
    'zh-cn': 'TLS 保持原状：tiup cluster edit-config 无法修改 enable_tls。',
  },
  undo: {
    en: 'Switch it back while PD has one member. The cluster stops again.',
    'zh-cn': '在 PD 只有一个成员时切换回去，集群会再次停止服务。',
  },
  bottleneck: { en: 'the stop and the start of all nodes', 'zh-cn': '所有节点的停止与启动' },
  effect: {
    en: 'The cluster serves nothing until all nodes have started again.',
    'zh-cn': '所有节点重新启动之前，集群无法提供服务。',
  },
  stopsCluster: true,
  minutes: 10,
};

const disabling: StepKind = {
  ...enabling,
  title: { en: 'Switch TLS off; the whole cluster restarts', 'zh-cn': '关闭 TLS，整个集群将重启' },
};

const oneMember: Template = {
  en: 'TiUP switches TLS only while PD has one member. Until the others have joined again, {member} has the only copy of PD’s data.',
  'zh-cn': 'TiUP 只能在 PD 仅有一个成员时切换 TLS。其余成员重新加入之前，PD 的数据只有 {member} 上的一份。',
};

const refusals = {
  members: {
    reason: {
      en: 'This change both switches TLS and deploys a PD member anew. Regionwise does not plan the two together.',
      'zh-cn': '本次变更既要切换 TLS，又要重新部署 PD 成员，Regionwise 不会将二者合并规划。',
    },
    instead: {
      en: 'Make it two changes: first deploy the members anew, without advertise_client_addr and advertise_peer_addr. Then change enable_tls.',
      'zh-cn':
        '请拆分为两次变更：先重新部署 PD 成员（不设置 advertise_client_addr 和 advertise_peer_addr），再修改 enable_tls。',
    },
  },
  dead: {
    reason: {
      en: '{subject} is down. TiUP must reach every machine to switch TLS.',
      'zh-cn': '{subject} 已宕机。TiUP 必须连通所有机器才能切换 TLS。',
    },
    instead: {
      en: 'Bring it back first, or replace it. Then take new dumps.',
      'zh-cn': '请先恢复或替换该节点，然后重新获取转储。',
    },
  },
} satisfies Record<string, RefusalKind>;

export function isTlsSwitch({ owner, name }: FieldChange): boolean {
  return owner === tlsField.owner && name === tlsField.key;
}

/** PD shrinks to one member, TiUP switches the whole cluster, and the other members join again. */
export const tls: Phase = (book) => {
  const { fields, kept, added, redeployed } = book.difference;
  const field = fields.find(isTlsSwitch);
  if (field === undefined) return;
  if (redeployed.some(([{ role }]) => role === 'pd'))
    return book.refuse(refusals.members, field.name, {}, field.at);
  // A dead member would be forced out, and could not join again.
  const dead = kept.filter(({ id }) => book.state.dead.has(id));
  if (dead.length > 0) return book.refuse(refusals.dead, book.names(dead), {}, field.at);
  const { hasTls } = book.sides.wanted.description;
  const [member, ...others] = [...kept, ...added].filter(
    ({ id, role }) => role === 'pd' && book.state.topology.servers.has(id),
  );
  if (member !== undefined && others.length > 0) book.risks.push(message(oneMember, { member: member.id }));
  leave(book, others);
  book.add({
    kind: hasTls ? enabling : disabling,
    args: {},
    commands: [switchTls(hasTls, field.written), book.deployer.show],
    at: [field.at],
  });
  join(book, others);
};
