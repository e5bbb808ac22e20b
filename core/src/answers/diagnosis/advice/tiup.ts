import { atLeast } from '../../../base/facts/versions';
import { mysql, partsOf } from '../../actions/mysql';
import { pdCtlOf } from '../../actions/pd-ctl';
import { shellWord, wordOr } from '../../actions/shell';
import type { Tools } from './tools';
import type { Trouble } from './trouble';

/** More addresses than this are no command that anybody reads. */
const listedMost = 12;

/** Flags and what they refuse: pingcap/tiup, `components/cluster/command` and `components/ctl`. */
export function tiup(trouble: Trouble): Tools {
  const cluster = wordOr('CLUSTER', trouble.cluster);
  const list = (nodes: readonly string[]) =>
    nodes.length > listedMost ? wordOr('NODES', undefined) : shellWord(nodes.join(','));
  const forgotten = new Map(
    trouble.stores.flatMap(({ address, id, isForgotten }) => (isForgotten === true ? [[address, id]] : [])),
  );
  const known = (nodes: readonly string[]) => nodes.filter((node) => !forgotten.has(node));
  const pdCtl = pdCtlOf(trouble);
  // Without -N it starts what is not running, and leaves the rest alone.
  const startKnown = (nodes: readonly string[]) =>
    `tiup cluster start ${cluster}${nodes.length > listedMost ? '' : ` -N ${list(nodes)}`}`;
  return {
    pdCtl,
    sql: (statement) => mysql(trouble.tidbAddress, statement),
    // TiUP starts nothing that its topology does not have, and says that all went well.
    start: (nodes) => [
      ...(known(nodes).length === 0 ? [] : [startKnown(known(nodes))]),
      ...nodes.filter((node) => forgotten.has(node)).map(startByHand),
    ],
    startTidb: () => [`tiup cluster start ${cluster} -R tidb`],
    showPd: () => [`tiup cluster display ${cluster} -R pd`],
    addStore: (engine = 'tikv') => [`tiup cluster scale-out ${cluster} ${engine}.yaml`],
    rebuildPd: (survivor) => [
      `tiup cluster stop ${cluster} -R tidb,tikv,tiflash`,
      `tiup cluster restart ${cluster} -N ${shellWord(survivor)}`,
      `pd-recover --from-old-member --endpoints=http://${shellWord(survivor)}`,
    ],
    refoundPd: (member) => [
      `grep "connect to PD cluster" \${TIKV_LOG}`,
      `tiup cluster stop ${cluster}`,
      `tiup cluster start ${cluster} -R pd`,
      `pd-recover --endpoints=http://${shellWord(member)} --cluster-id=\${CLUSTER_ID} --alloc-id=\${ALLOC_ID}`,
      `tiup cluster restart ${cluster}`,
    ],
    recoverStopped: (left, storeIds) => [
      `tiup cluster stop ${cluster} -N ${list(left)}`,
      `tikv-ctl ${dataFlag(trouble.version)} unsafe-recover remove-fail-stores -s ${storeIds} --all-regions`,
      `tiup cluster start ${cluster} -N ${list(left)}`,
    ],
    // Without --force TiUP wants to stop the process first, on a machine that is gone. The dead leave before
    // others join, else the majority grows.
    replacePd: (members) => [
      `tiup cluster scale-in ${cluster} -N ${list(members)} --force`,
      `tiup cluster scale-out ${cluster} pd.yaml`,
    ],
    // A store leaves when PD has emptied it; --force would forget it before.
    removeStores: (stores) => [
      ...(known(stores).length === 0 ? [] : [`tiup cluster scale-in ${cluster} -N ${list(known(stores))}`]),
      ...stores
        .filter((store) => forgotten.has(store))
        .map((store) => pdCtl(`store delete ${forgotten.get(store) ?? wordOr('STORE_ID', undefined)}`)),
    ],
  };
}

/** `--data-dir` of tikv-ctl is there since v5.1 (`cmd/tikv-ctl` of tikv/tikv). */
function dataFlag(version: string): string {
  return atLeast(version, 'v5.1.0') ? `--data-dir \${DATA_DIR}` : `--db \${DATA_DIR}/db`;
}

/** The unit is called by the port (`pkg/cluster/spec` of TiUP). */
function startByHand(address: string): string {
  const { host, port } = partsOf(address);
  return `ssh ${shellWord(host)} sudo systemctl start tikv-${shellWord(port)}`;
}
