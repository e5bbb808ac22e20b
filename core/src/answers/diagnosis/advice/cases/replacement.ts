import { message, type Template } from '../../../../base/messages/message';
import type { Advice, Case } from '../advice';
import { failedStores } from '../silent-stores';
import type { TroubledStore } from '../trouble';
import { addsStore } from './room';

const said = {
  replace: {
    en: 'Only if {nodes} can never start again: deploy replacements.',
    'zh-cn': '仅当 {nodes} 确定无法再启动时：部署新节点来替换。',
  },
  takeOut: {
    en: 'Once the new store is up, and only if {nodes} can never start again: remove the old one.',
    'zh-cn': '新 store 就绪后，仅当 {nodes} 确定无法再启动时：下线旧节点。',
  },
  forgotten: {
    en: 'Remove {nodes} from PD too. TiUP has removed it by force, and PD still counts its copies.',
    'zh-cn': '同时从 PD 中移除 {nodes}：TiUP 已将其强制缩容，而 PD 仍计入其副本。',
  },
  emptied: {
    en: 'Remove {nodes}: no copy is left there.',
    'zh-cn': '下线 {nodes}：其上已没有副本。',
  },
  orBack: {
    en: 'Not if you want to use it again: start it instead, and PD fills it.',
    'zh-cn': '若它还要继续提供服务，请改为启动它，PD 会向其补充数据。',
  },
  notInFile: {
    en: 'Not if it belongs to the cluster and is only missing in this file.',
    'zh-cn': '若它仍属于集群、只是此文件中没有，请勿执行。',
  },
  canReturn: {
    en: 'Not while anything there can still start: its data is deleted.',
    'zh-cn': '只要它们还能启动，就不要执行：其数据会被删除。',
  },
} satisfies Record<string, Template>;

/** A store leaves last: PD refuses to go below `max-replicas` of them (`RemoveStore` of tikv/pd). */
export const replacement: Case = ({ trouble, tools, names }) => {
  const { pd, pdFailed, noQuorum, obstacles } = trouble;
  const { replacePd, removeStores } = tools;
  const failed = failedStores(trouble);
  if (pd !== 'quorum' || noQuorum > 0 || pdFailed.length + failed.length === 0) return [];
  if (replacePd === undefined || removeStores === undefined) return [];
  const isAdded = addsStore(obstacles);
  const isLast = isAdded && pdFailed.length === 0;
  // Where the others have room for its copies, these need no successor.
  const of = (isMeant: (store: TroubledStore) => boolean) =>
    isAdded ? [] : failed.filter(isMeant).map(({ address }) => address);
  const forgotten = of((store) => store.isForgotten === true);
  const emptied = of((store) => store.isEmptied === true && store.isForgotten !== true);
  const takeOut = (done: readonly string[], title: Template, unless: Template): readonly Advice[] => {
    if (done.length === 0) return [];
    const commands = removeStores(done);
    return [{ title: message(title, { nodes: names(done) }), commands, unless: message(unless) }];
  };
  const takenOut = [
    ...takeOut(forgotten, said.forgotten, said.notInFile),
    ...takeOut(emptied, said.emptied, said.orBack),
  ];
  const known = new Set([...forgotten, ...emptied]);
  const stores = failed.flatMap(({ address }) => (known.has(address) ? [] : [address]));
  const nodes = [...pdFailed, ...stores];
  if (nodes.length === 0) return takenOut;
  return [
    ...takenOut,
    {
      title: message(isLast ? said.takeOut : said.replace, { nodes: names(nodes) }),
      commands: [
        ...(pdFailed.length === 0 ? [] : replacePd(pdFailed)),
        ...(stores.length === 0 || isAdded ? [] : tools.addStore()),
        ...(stores.length === 0 ? [] : removeStores(stores)),
      ],
      unless: message(said.canReturn),
    },
  ];
};
