import { message, type Template } from '../../../../base/messages/message';
import { addNodes, drainStores, dropNodes } from '../../../actions/dead-nodes';
import { deleteStore } from '../../../actions/pd-scheduling';
import { idsOf } from '../../../actions/processes';
import { prune } from '../../../actions/tiup';
import { type Advice, type Case, forAny } from '../advice';
import { failedStores } from '../silent-stores';
import { isStore, type TroubledStore } from '../trouble';
import { addsStore } from './room';

const messages = {
  replace: {
    en: 'Only if {nodes} can never start again, list new machines in replacements.yaml and deploy them.',
    'zh-cn': '仅当 {nodes} 确定无法再启动时，将新机器写入 replacements.yaml 并部署。',
  },
  takeOut: {
    en: 'Only if {nodes} can never start again, scale in once the new stores are up.',
    'zh-cn': '仅当 {nodes} 确定无法再启动时，待新 store 就绪后将其下线。',
  },
  forgotten: {
    en: 'Remove {nodes} from PD too. TiUP removed it by force, but PD still counts its copies.',
    'zh-cn': '同时从 PD 中移除 {nodes}。TiUP 已将其强制缩容，但 PD 仍计入其副本。',
  },
  emptied: {
    en: 'Remove {nodes}. No copy is left there.',
    'zh-cn': '下线 {nodes}，其上已没有副本。',
  },
  orBack: {
    en: 'To keep using it, start it instead.',
    'zh-cn': '若还要继续使用，请改为启动它。',
  },
  notInFile: {
    en: 'Skip this if it belongs to the cluster and is only missing from this file.',
    'zh-cn': '若它仍属于集群、只是此文件中没有，请勿执行。',
  },
  canReturn: {
    en: 'Removing a node deletes its data.',
    'zh-cn': '下线节点会删除其数据。',
  },
  prune: {
    en: 'Wait for the state Tombstone, then prune {nodes}. --force skips the dead machines.',
    'zh-cn': '{nodes} 变为 Tombstone 后，将其从 TiUP 中清理。--force 会跳过已宕机的机器。',
  },
  endsWithError: {
    en: 'Removing a node deletes its data. If scale-out fails on a dead machine, go on once the new nodes are Up.',
    'zh-cn': '下线节点会删除其数据。若 scale-out 在已宕机的机器上报错，待新节点变为 Up 后即可继续。',
  },
} satisfies Record<string, Template>;

/**
 * Dead members of PD leave before others join, else the majority grows. A store leaves last: PD refuses to go below
 * `max-replicas` of them (`RemoveStore` of tikv/pd).
 */
export const replacement: Case = ({ trouble, names }) => {
  const { pd, pdFailed, noQuorum, obstacles, deadNodes, platform } = trouble;
  const failed = failedStores(trouble);
  if (platform !== 'tiup' || pd !== 'quorum' || noQuorum > 0 || pdFailed.length + failed.length === 0)
    return [];
  const isAdded = addsStore(obstacles);
  // Where the others have room for their copies, these need no successor.
  const forgotten = isAdded ? [] : failed.filter(({ isForgotten }) => isForgotten);
  const emptied = isAdded ? [] : failed.filter(({ isEmptied, isForgotten }) => isEmptied && !isForgotten);
  const stores = failed.filter((store) => !forgotten.includes(store) && !emptied.includes(store));
  const servers = pdFailed.length + stores.length === 0 ? [] : deadNodes.filter((node) => !isStore(node));
  const needsNew = servers.length > 0 || (stores.length > 0 && !isAdded);
  const addresses = (some: readonly TroubledStore[]) => some.map(({ address }) => address);
  const removal = (some: readonly TroubledStore[], title: Template, unless: Template): Advice[] => {
    const listed = some.flatMap(({ address, isForgotten }) =>
      isForgotten ? [] : { id: address, role: 'tikv' as const },
    );
    const commands = [
      ...forAny(listed, drainStores),
      ...some.filter(({ isForgotten }) => isForgotten).map(deleteStore),
    ];
    return some.length === 0
      ? []
      : [{ title: message(title, { nodes: names(addresses(some)) }), commands, unless: message(unless) }];
  };
  const pruned = addresses(failed.filter(({ isForgotten }) => !isForgotten));
  const replace: Advice = {
    title: message(messages.replace, {
      nodes: names([...idsOf(servers), ...(isAdded ? [] : addresses(stores))]),
    }),
    commands: [...forAny(servers, dropNodes), addNodes('tikv', 'replacements.yaml')],
    unless: message(pruned.length === 0 ? messages.canReturn : messages.endsWithError),
  };
  const steps: Advice[] = [
    ...removal(forgotten, messages.forgotten, messages.notInFile),
    ...removal(emptied, messages.emptied, messages.orBack),
    ...(needsNew ? [replace] : []),
    ...removal(stores, messages.takeOut, messages.canReturn),
    ...(pruned.length === 0
      ? []
      : [{ title: message(messages.prune, { nodes: names(pruned) }), commands: [prune(true)] }]),
  ];
  // A zone nearly always comes back.
  return trouble.wideDomains?.length ? steps.map((step) => ({ ...step, isFallback: true })) : steps;
};
