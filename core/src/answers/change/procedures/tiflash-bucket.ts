/**
 * TiFlash moves to another place in S3. A restart moves no object, and TiDB documents no way to copy them. So the replicas
 * are built anew from TiKV, by the steps for a change of architecture. Source: docs.pingcap.com, tiflash-disaggregated-and-s3.
 */

import { type Message, message, type Template } from '../../../base/messages/message';
import { movedPlace, placeKeys } from '../difference/s3-place';
import type { Phase, RefusalKind, Runbook } from '../runbook';

const messages = {
  ready: {
    en: 'The bucket of {to} exists, the TiFlash nodes may read and write it, and no other cluster uses that root.',
    'zh-cn': '{to} 所在的 bucket 已存在，TiFlash 节点有读写权限，且没有其他集群使用该 root。',
  },
  unavailable: {
    en: 'TiFlash serves no query until its replicas are built anew in {to}. Meanwhile TiKV takes those queries, and sends all data of the tables again. Give the replicas back also to tables that no step names.',
    'zh-cn':
      '在 {to} 中重建副本之前，TiFlash 无法提供查询。其间这些查询由 TiKV 承担，TiKV 还要重新发送各表的全部数据。步骤中未列出的表也须恢复副本。',
  },
  readers: {
    en: 'These files have only Compute Nodes. They find data in the new place only once the Write Nodes have moved there.',
    'zh-cn': '这些文件中只有 Compute Node。只有 Write Node 迁移到新位置之后，它们才能在那里读到数据。',
  },
  leftOver: {
    en: 'No step deletes the objects in {from}. Delete them once the new replicas are available, unless {to} is another address of the same place.',
    'zh-cn': '各步骤都不会删除 {from} 中的对象。新副本可用后请自行删除，除非 {to} 只是同一位置的另一个地址。',
  },
} satisfies Record<string, Template>;

const unknownPlace: RefusalKind = {
  reason: {
    en: 'Only one of the files has {subject}, so it is unknown whether TiFlash would still find its data.',
    'zh-cn': '只有一个文件设置了 {subject}，无法确定 TiFlash 是否还能找到其数据。',
  },
  instead: {
    en: 'Write the endpoint, the bucket and the root into both files.',
    'zh-cn': '请在两个文件中都写明 endpoint、bucket 和 root。',
  },
};

/** What must hold before the replicas are dropped. */
export function bucketConditions({ difference: { before, after } }: Runbook): Message[] {
  const move = movedPlace(before, after);
  return move === undefined ? [] : [message(messages.ready, move)];
}

/** Names what a move costs, and refuses a restart with a place that cannot be compared. */
export const bucketMove: Phase = (book) => {
  const { before, after, settings } = book.difference;
  const move = movedPlace(before, after);
  if (move !== undefined)
    book.risks.push(message(messages.unavailable, move), message(messages.leftOver, move));
  const changed = settings.filter(({ key }) => placeKeys.includes(key));
  if (changed.length > 0 && after.instances.every(({ tiflashMode }) => tiflashMode !== 'write'))
    book.risks.push(message(messages.readers));
  const open = changed.find(
    ({ before: old, after: now, instances }) =>
      (old === undefined || now === undefined) &&
      instances.some(({ tiflashMode }) => tiflashMode === 'write'),
  );
  if (open !== undefined) book.refuse(unknownPlace, open.key, {}, open.at);
};
