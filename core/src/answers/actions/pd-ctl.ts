/** Builds the pd-ctl and curl commands that reach PD: through TiUP, or inside PD's Pod, whose image has pd-ctl. */

import { atLeast } from '../../base/facts/versions';
import type { Access } from './action';
import { atPod, podAddress, podName } from './pods';
import { hostPort, shellWord, withInput, wordOr } from './shell';

/** Returns the flags for the client certificate. Sources: TiUP's `pkg/cluster/spec`, TiDB Operator's mounts for PD. */
export function tlsFlags({ platform, cluster, hasTls }: Access): string {
  if (hasTls !== true) return '';
  if (platform === 'kubernetes')
    return ' --cacert /var/lib/pd-tls/ca.crt --cert /var/lib/pd-tls/tls.crt --key /var/lib/pd-tls/tls.key';
  const folder = `"\${TIUP_HOME:-$HOME/.tiup}"/storage/cluster/clusters/${wordOr('CLUSTER', cluster)}/tls`;
  return ` --cacert ${folder}/ca.crt --cert ${folder}/client.crt --key ${folder}/client.pem`;
}

export function pdUrl({ platform, pdAddress = '', hasTls }: Access): string {
  return `${hasTls ? 'https' : 'http'}://${platform === 'kubernetes' ? '127.0.0.1:2379' : wordOr('PD', hostPort(pdAddress))}`;
}

export function inPod(access: Access, flags = ''): string {
  const { namespace, pdAddress = '' } = atPod(access, access.pdAddress);
  return `kubectl exec${flags} -n ${wordOr('NAMESPACE', namespace)} ${wordOr('PD', podName(pdAddress))} --`;
}

/** Returns a builder of bare pd-ctl commands. pd-ctl reads piped input as arguments, so scripts need `pdCommand`. */
export function pdCtlOf(access: Access): (command: string) => string {
  const address = ` -u ${pdUrl(access)}${tlsFlags(access)}`;
  const program =
    access.platform === 'kubernetes'
      ? `${inPod(access)} /pd-ctl${access.hasTls ? address : ''}`
      : `tiup ctl:${wordOr('VERSION', access.version)} pd${address}`;
  return (command) => `${program} ${command}`;
}

/** Returns a call of the shell function `pd` from `setup.ts`. The call fails if PD refuses or is unreachable. */
export function pdCommand(command: string): string {
  return `pd ${command}`;
}

/** Returns the commands that write `items` to a JSON file where pd-ctl runs, and then pass that file to `command`. */
export function pdChangeFrom(access: Access, command: string, items: readonly object[]): string[] {
  const isPod = access.platform === 'kubernetes';
  const file = `${isPod ? '/tmp/' : ''}regionwise-rules.tmp`;
  const lines = items.map((item, at) => `  ${JSON.stringify(item)}${at < items.length - 1 ? ',' : ''}`);
  return [
    withInput(isPod ? `${inPod(access, ' -i')} sh -c 'cat > ${file}'` : `cat > ${file}`, [
      '[',
      ...lines,
      ']',
    ]),
    pdCommand(`${command} --in=${file}`),
  ];
}

/** Identifies a store by its address, and by PD's id if a dump has the id. */
export interface StoreName {
  readonly address: string;
  readonly id?: number | undefined;
}

/** Returns PD's ids of the stores as one comma-separated word. If an id is unknown, `store_id` asks PD at run time. */
export function storeIds({ platform }: Access, stores: readonly StoreName[]): string {
  const addressOf = platform === 'kubernetes' ? podAddress : hostPort;
  return stores.every(({ id }) => id !== undefined)
    ? stores.map(({ id }) => id).join(',')
    : `"$(store_id ${stores.map(({ address }) => shellWord(addressOf(address))).join(' ')})"`;
}

/** Returns the commands that cancel the removal of an Offline store. pd-ctl has `cancel-delete` since v6.1.0. */
export function cancelRemoval(access: Access, store: StoreName): string[] {
  const isRecent = access.version === '' || atLeast(access.version, 'v6.1.0');
  const curl = `${access.platform === 'kubernetes' ? `${inPod(access)} ` : ''}curl -fgsS -X POST${tlsFlags(access)}`;
  const id = storeIds(access, [store]);
  return [
    isRecent
      ? pdCommand(`store cancel-delete ${id}`)
      : `${curl} ${pdUrl(access)}"/pd/api/v1/store/${id.replaceAll('"', '')}/state?state=Up"`,
  ];
}
