import { message, type Template } from '../../../../base/messages/message';
import { addNodes, drainStores, dropNodes, scaleOutEndsWithError } from '../../../actions/dead-nodes';
import { deleteStore } from '../../../actions/pd-scheduling';
import { idsOf } from '../../../actions/processes';
import { prune } from '../../../actions/tiup';
import { type Advice, type Case, forAny } from '../advice';
import { failedStores } from '../silent-stores';
import { isStore, type TroubledStore } from '../trouble';
import { addsStore } from './room';

const said = {
  replace: {
    en: 'Only if {nodes} can never start again: write new machines into replacements.yaml, and deploy them.',
    'zh-cn': '仅当 {nodes} 确定无法再启动时：将新机器写入 replacements.yaml 并部署。',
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
  prune: {
    en: 'Once the state of {nodes} is Tombstone, let TiUP forget them. --force skips the dead machines.',
    'zh-cn': '{nodes} 变为 Tombstone 后，将其从 TiUP 中清理。--force 会跳过已宕机的机器。',
  },
  both: { en: '{first} {second}', 'zh-cn': '{first}{second}' },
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
    title: message(said.replace, {
      nodes: names([...idsOf(servers), ...(isAdded ? [] : addresses(stores))]),
    }),
    commands: [...forAny(servers, dropNodes), addNodes('tikv', 'replacements.yaml')],
    unless:
      pruned.length === 0
        ? message(said.canReturn)
        : message(said.both, {
            first: message(said.canReturn),
            second: message(scaleOutEndsWithError, { id: names(pruned) }),
          }),
  };
  return [
    ...removal(forgotten, said.forgotten, said.notInFile),
    ...removal(emptied, said.emptied, said.orBack),
    ...(needsNew ? [replace] : []),
    ...removal(stores, said.takeOut, said.canReturn),
    ...(pruned.length === 0
      ? []
      : [{ title: message(said.prune, { nodes: names(pruned) }), commands: [prune(true)] }]),
  ];
};
