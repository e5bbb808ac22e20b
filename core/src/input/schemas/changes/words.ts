/** The classes in words, for the hover and for refusals. `{subject}` is the key. */

import type { Template } from '../../../base/messages/message';
import type { Dependence, Direction, Procedure } from './change-class';

export const dependenceWords: Readonly<Record<Dependence, Template>> = {
  bootstrap: {
    en: '{subject} is read only when a cluster is created. A restart would change nothing.',
    'zh-cn': '{subject} 只在集群创建时读取，重启也不会生效。',
  },
  format: {
    en: '{subject} decides how data is stored, and cannot change for data that exists.',
    'zh-cn': '{subject} 决定数据的存储格式，已有数据时不能修改。',
  },
  files: {
    en: 'A node’s files depend on {subject}. With another value it does not start, or loses data.',
    'zh-cn': '节点的数据文件依赖 {subject}，修改后节点将无法启动或丢失数据。',
  },
  blobs: {
    en: 'TiKV does not start without Titan while blob files are left. Since v7.6, new stores have Titan on unless {subject} is false.',
    'zh-cn':
      '仍有 blob 文件时，关闭 Titan 会导致 TiKV 无法启动。自 v7.6 起，除非 {subject} 为 false，新建的 store 默认开启 Titan。',
  },
  identity: {
    en: 'The nodes find each other by {subject}, so it cannot change for a node that exists.',
    'zh-cn': '节点之间通过 {subject} 互相访问，已有节点不能修改该值。',
  },
  peers: {
    en: 'All nodes need the same {subject} at the same time, so a rolling restart cannot change it.',
    'zh-cn': '所有节点的 {subject} 必须始终一致，无法通过滚动重启修改。',
  },
};

export const procedureWords: Readonly<Record<Procedure, Template>> = {
  'api-version': {
    en: '{subject} decides how data is stored. It changes only on all stores together, and while they hold only TiDB’s data.',
    'zh-cn': '{subject} 决定数据的存储格式，只能在所有 store 一起修改，且其中只能有 TiDB 的数据。',
  },
  encryption: {
    en: 'A restart alone cannot change {subject} safely: encrypted data still needs the master key that it was written with.',
    'zh-cn': '仅靠重启无法安全地修改 {subject}：已加密的数据仍需要写入时所用的主密钥。',
  },
  tls: {
    en: 'A rolling restart cannot set or remove {subject}: nodes with and without TLS cannot talk to each other.',
    'zh-cn': '无法通过滚动重启设置或移除 {subject}：开启与未开启 TLS 的节点之间无法通信。',
  },
  'tiflash-bucket': {
    en: 'A restart alone cannot change {subject}: TiFlash’s data stays at the old place in S3.',
    'zh-cn': '仅靠重启无法修改 {subject}：TiFlash 的数据仍留在 S3 的原位置。',
  },
};

export const directionWords: Readonly<Record<Direction, Template>> = {
  'switched-on': { en: 'A restart can switch it on.', 'zh-cn': '开启只需重启。' },
  raised: { en: 'A restart can raise it.', 'zh-cn': '调大只需重启。' },
  appended: { en: 'A restart can add directories at the end.', 'zh-cn': '在末尾追加目录只需重启。' },
  'first-set': { en: 'A restart can set it for the first time.', 'zh-cn': '首次设置只需重启。' },
  replaced: { en: 'A restart can replace one file by another.', 'zh-cn': '更换文件只需重启。' },
  'taken-out': { en: 'It can be taken out of the file.', 'zh-cn': '可以从文件中删除该项。' },
};

export const doubtWords: Template = {
  en: 'Stored data, clients or other nodes may depend on {subject}, so a change of it gets no tick.',
  'zh-cn': '已有数据、客户端或其他节点可能依赖 {subject}，因此无法确认修改是否安全。',
};
